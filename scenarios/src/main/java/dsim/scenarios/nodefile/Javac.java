package dsim.scenarios.nodefile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.algorithm.Node;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.workspace.CodeFingerprint;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// Compiles one Java file in memory. The file sees the JDK, dsim and Guava, but no other file of the user.
final class Javac {

    /// Later errors often only follow from the first ones.
    private static final int ERRORS_MAX = 5;

    /// Without annotation processors, compiling runs no code of the file.
    private static final ImmutableList<String> OPTIONS = ImmutableList.of("-proc:none", "-g");

    private Javac() {}

    /// Returns the class files by their binary names; empty if the file has errors, which are reported.
    static Optional<ImmutableMap<String, byte[]>> compile(NodeSource source, Source shown, Diagnostics diagnostics) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(found, Locale.ROOT, StandardCharsets.UTF_8)) {
            files.setLocation(StandardLocation.CLASS_PATH, classPath());
            files.setLocation(StandardLocation.SOURCE_PATH, List.of());
            Output output = new Output(files);
            if (compiler.getTask(Writer.nullWriter(), output, found, OPTIONS, null, List.of(new Input(source)))
                    .call()) {
                return Optional.of(
                        ImmutableMap.copyOf(Maps.transformValues(output.classes, ByteArrayOutputStream::toByteArray)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        found.getDiagnostics().stream()
                .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                .limit(ERRORS_MAX)
                .forEach(
                        error -> diagnostics.problem(JavaPlaces.at(shown, (int) error.getPosition()), sentence(error)));
        if (diagnostics.isClean()) {
            diagnostics.problem(JavaPlaces.at(shown, 0), "the compiler has failed, and has given no reason");
        }
        return Optional.empty();
    }

    private static List<File> classPath() {
        return Stream.of(Node.class, ImmutableList.class)
                .map(type -> CodeFingerprint.home(type).toFile())
                .distinct()
                .toList();
    }

    private static String sentence(Diagnostic<?> error) {
        return error.getMessage(Locale.ROOT).replaceAll("\\s*\\R\\s*", ", ").replaceAll("\\s+", " ");
    }

    private static final class Input extends SimpleJavaFileObject {

        private final NodeSource source;

        Input(NodeSource source) {
            super(new File(source.fileName()).toURI(), Kind.SOURCE);
            this.source = source;
        }

        @Override
        public CharSequence getCharContent(boolean ignoresErrors) {
            return source.text();
        }
    }

    private static final class Output extends ForwardingJavaFileManager<StandardJavaFileManager> {

        private final Map<String, ByteArrayOutputStream> classes = new TreeMap<>();

        Output(StandardJavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:/" + classes.size()), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return classes.computeIfAbsent(className, _ -> new ByteArrayOutputStream());
                }
            };
        }
    }
}
