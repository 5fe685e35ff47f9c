package dsim.scenarios.nodefile;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.Node;
import dsim.algorithm.node.NodeAlgorithm;
import dsim.scenarios.registry.NodeFile;
import dsim.scenarios.registry.NodeFiles;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Compiles a Java file unless the cache has its classes, loads them, and describes the algorithm.
public final class NodeFileLoader implements NodeFiles.Loader {

    @Override
    public Optional<NodeFile> load(NodeSource source, boolean withCode, Diagnostics diagnostics) {
        Source shown = Source.file(source.path(), source.text());
        Optional<CompiledFile> compiled = ClassCache.find(source).or(() -> compile(source, shown, diagnostics));
        try {
            return compiled.map(classes -> describe(source, classes, withCode));
        } catch (IllegalArgumentException | SecurityException e) {
            diagnostics.problem(JavaPlaces.declarationOf(source.className(), shown), String.valueOf(e.getMessage()));
        } catch (LinkageError e) {
            diagnostics.problem(
                    JavaPlaces.declarationOf(source.className(), shown),
                    "a class of this file cannot be loaded: " + Throwables.getRootCause(e));
        }
        return Optional.empty();
    }

    private static Optional<CompiledFile> compile(NodeSource source, Source shown, Diagnostics diagnostics) {
        if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
            diagnostics.problem(
                    SourceRange.beginningOf(shown),
                    "this Java has no compiler. Install a JDK, and let JAVA_HOME name its folder");
            return Optional.empty();
        }
        Optional<CompiledFile> compiled =
                Javac.compile(source, shown, diagnostics).flatMap(classes -> examine(classes, shown, diagnostics));
        compiled.ifPresent(file -> ClassCache.keep(source, file));
        return compiled;
    }

    private static Optional<CompiledFile> examine(Map<String, byte[]> classes, Source shown, Diagnostics diagnostics) {
        NodeBytecode code = new NodeBytecode(classes);
        List<NodeBytecode.Mistake> mistakes = code.mistakes();
        mistakes.forEach(mistake -> diagnostics.problem(JavaPlaces.line(shown, mistake.line()), mistake.advice()));
        return mistakes.isEmpty() ? Optional.of(new CompiledFile(code.guarded(), code.calls())) : Optional.empty();
    }

    /// @throws IllegalArgumentException with a sentence for the user, if the class breaks a rule of `Node`
    private static NodeFile describe(NodeSource source, CompiledFile compiled, boolean withCode) {
        Class<?> type = mainClass(
                source,
                withCode
                        ? compiled.classes()
                        : ImmutableMap.copyOf(Maps.transformValues(compiled.classes(), ClassOutlines::of)));
        NodeAlgorithm node = NodeAlgorithm.of(source.fileName(), type, compiled.calls());
        AlgorithmDefinition<?, ?, ?> algorithm = node.definition();
        ParameterTypes.check(algorithm.config());
        ConfigSchema.of(algorithm.config()); // refuses a parameter without @Param, or of an unknown type
        return new NodeFile(
                source,
                algorithm,
                ImmutableList.<NodeFile.Check>builder()
                        .addAll(checks("always", node.always()))
                        .addAll(checks("finally", node.atEnd()))
                        .build(),
                checks("finally", node.automatic()),
                algorithm.metrics().stream().map(MetricDefinition::name).collect(ImmutableList.toImmutableList()),
                Optional.ofNullable(type.getAnnotation(Node.Scenario.class)).map(Node.Scenario::value));
    }

    private static ImmutableList<NodeFile.Check> checks(String when, Set<String> names) {
        return names.stream().map(name -> new NodeFile.Check(when, name)).collect(ImmutableList.toImmutableList());
    }

    /// The class that the file is named after, in any package. It is not initialized.
    private static Class<?> mainClass(NodeSource source, Map<String, byte[]> classes) {
        String simpleName = source.className();
        String name = classes.keySet().stream()
                .filter(each -> each.equals(simpleName) || each.endsWith("." + simpleName))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the file is named after its algorithm, so it needs 'class "
                                + simpleName + " extends Node<MESSAGE>'. Rename the file or the class"));
        try {
            return Class.forName(name, false, new FileClassLoader(classes));
        } catch (ClassNotFoundException e) {
            throw new AssertionError(e);
        }
    }
}
