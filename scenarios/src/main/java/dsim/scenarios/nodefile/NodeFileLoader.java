package dsim.scenarios.nodefile;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.algorithm.Node;
import dsim.algorithm.NodeAlgorithm;
import dsim.scenarios.registry.NodeFile;
import dsim.scenarios.registry.NodeFiles;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import java.util.Map;
import java.util.Optional;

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
        return Optional.of(new CompiledFile(ImmutableMap.copyOf(classes), ImmutableSet.of()));
    }

    /// @throws IllegalArgumentException with a sentence for the user, if the class breaks a rule of `Node`
    private static NodeFile describe(NodeSource source, CompiledFile compiled, boolean withCode) {
        Class<?> type = mainClass(
                source,
                withCode
                        ? compiled.classes()
                        : ImmutableMap.copyOf(Maps.transformValues(compiled.classes(), ClassOutlines::of)));
        var algorithm = NodeAlgorithm.of(source.fileName(), type);
        ParameterTypes.check(algorithm.config());
        ConfigSchema.of(algorithm.config());
        return new NodeFile(
                source,
                algorithm,
                ImmutableList.<NodeFile.Check>builder()
                        .addAll(checks(
                                "always",
                                NodeAlgorithm.marked(type, Node.Always.class).keySet()))
                        .addAll(checks(
                                "finally",
                                NodeAlgorithm.marked(type, Node.Finally.class).keySet()))
                        .build(),
                ImmutableList.of(),
                algorithm.metrics().stream().map(each -> each.name()).collect(ImmutableList.toImmutableList()),
                Optional.ofNullable(type.getAnnotation(Node.Scenario.class)).map(Node.Scenario::value));
    }

    private static ImmutableList<NodeFile.Check> checks(String when, java.util.Collection<String> names) {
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
