package dsim.scenarios.program.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dsim.node.Behaviour;
import dsim.scenarios.program.NotStartedException;
import dsim.sim.socket.ProgramException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// Compiles the sources of a program, in memory. It takes all of them, since reflection and serialization may need any.
/// Files with errors are left out as long as the main one can do without them: they may be tests, or another version of
/// the program.
final class Compilation {

    private static final int ERRORS_MAX = 3;
    private static final int OLDEST_RELEASE = 8;

    private final ClassPath program;
    private final Path folder;
    private final List<Diagnostic<? extends JavaFileObject>> errors = new ArrayList<>();

    /// The compiled classes, by their binary names, in the order in which the compiler has written them.
    private final Map<String, ByteArrayOutputStream> classes = new LinkedHashMap<>();

    private final List<String> classesOfMain = new ArrayList<>();

    /// Compiles.
    ///
    /// @param folder from which messages name files
    /// @throws NotStartedException if the main source has errors, or needs a file that has
    Compilation(ClassPath program, Path folder) throws IOException {
        this.program = program;
        this.folder = folder;
        Optional<JavaSourceFile> main = program.mainSource();
        Set<JavaSourceFile> sources =
                Sets.newLinkedHashSet(Iterables.concat(main.stream().toList(), program.sources()));
        while (!sources.isEmpty() && !compile(sources, main)) {
            boolean hasDropped =
                    sources.removeAll(errors.stream().map(Diagnostic::getSource).collect(Collectors.toSet()));
            if (!hasDropped || (main.isPresent() && !sources.contains(main.get()))) {
                throw failure(main);
            }
            classes.clear();
            classesOfMain.clear();
        }
    }

    /// The class files by their paths.
    Map<String, byte[]> classFiles() {
        Map<String, byte[]> files = new TreeMap<>();
        classes.forEach((name, bytes) -> files.put(name.replace('.', '/') + ".class", bytes.toByteArray()));
        return files;
    }

    List<String> classesOfMain() {
        return classesOfMain;
    }

    private boolean compile(Set<JavaSourceFile> sources, Optional<JavaSourceFile> main) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new ProgramException("Java sources need a JDK, but " + System.getProperty("java.home")
                    + " has no compiler. Set JAVA_HOME to a JDK");
        }
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, Locale.ROOT, UTF_8)) {
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, ImmutableList.of());
            files.setLocationFromPaths(
                    StandardLocation.CLASS_PATH,
                    ImmutableList.copyOf(
                            program.edition().has(Behaviour.CLASS_PATH_AS_GIVEN)
                                    ? program.entries()
                                    : Iterables.concat(program.directories(), program.jars())));
            boolean isValid = compiler.getTask(
                            new StringWriter(), new InMemory(files, main), diagnostics, options(), null, sources)
                    .call();
            diagnostics.getDiagnostics().stream()
                    .filter(each -> each.getKind() == Diagnostic.Kind.ERROR)
                    .forEach(errors::add);
            return isValid;
        }
    }

    /// Texts are joined by plain code, with which a node starts faster.
    private List<String> options() {
        List<String> options =
                Lists.newArrayList("-proc:none", "-nowarn", "-XDstringConcat=inline", "-Xmaxerrs", "10000");
        if (program.edition().has(Behaviour.VARIABLE_NAMES)) {
            options.add("-g");
        }
        options.addAll(program.command().compilerOptions());
        Optional<Integer> release = program.command().release();
        if (release.isPresent()) { // without --limit-modules, because an older release lacks some of the modules
            requireSupported(release.get(), options.contains("--enable-preview"));
            Collections.addAll(options, "--release", release.get().toString());
        } else {
            Collections.addAll(
                    options, "-source", String.valueOf(Runtime.version().feature()));
            Collections.addAll(options, "--limit-modules", String.join(",", Jdk.modules(program.edition())));
        }
        return options;
    }

    private static void requireSupported(int release, boolean hasPreview) {
        int newest = Runtime.version().feature();
        if (release < OLDEST_RELEASE || release > newest) {
            throw new NotStartedException("this JDK cannot compile with --source " + release + ": name a release from "
                    + OLDEST_RELEASE + " to " + newest + ", or set JAVA_HOME to another JDK");
        } else if (hasPreview && release != newest) {
            throw new NotStartedException(
                    "this JDK has only the preview features of Java " + newest + ": write --source " + newest);
        }
    }

    /// Shows the first errors of the files that the main one may use; later ones may only follow from leaving those
    /// out.
    NotStartedException failure(Optional<JavaSourceFile> main) {
        List<JavaSourceFile> used =
                main.map(Lists::newArrayList).orElseGet(() -> Lists.newArrayList(program.sources()));
        for (int i = 0; i < used.size(); i++) {
            JavaSourceFile user = used.get(i);
            program.sources().stream()
                    .filter(other -> !used.contains(other) && user.mayUse(other))
                    .forEach(used::add);
        }
        List<Diagnostic<? extends JavaFileObject>> relevant = errors.stream()
                .filter(error -> !(error.getSource() instanceof JavaSourceFile source) || used.contains(source))
                .toList();
        Object first = relevant.getFirst().getSource();
        @SuppressWarnings("ReferenceEquality") // errors in one file share the same source object
        String shown = relevant.stream()
                .filter(error -> error.getSource() == first)
                .limit(ERRORS_MAX)
                .map(this::describe)
                .collect(Collectors.joining("; "));
        String message = program.command().main() + " does not compile: " + shown;
        if (shown.contains("class file has wrong version")) {
            return new NotStartedException(
                    message + ". Set JAVA_HOME to the newer JDK for which that file is compiled");
        }
        return relevant.stream()
                        .anyMatch(error -> error.getCode().matches("compiler.err.(doesnt.exist|package.not.visible)"))
                ? new NotStartedException(
                        message
                                + ". The command line needs -cp for jars and other directories of sources, or --add-exports for internals of the JDK")
                : NotStartedException.ofDefect(message);
    }

    boolean hasErrors() {
        return !errors.isEmpty();
    }

    private String describe(Diagnostic<? extends JavaFileObject> error) {
        String place = error.getSource() instanceof JavaSourceFile source
                ? folder.relativize(source.file()) + ":" + error.getLineNumber() + ": "
                : "";
        return place
                + error.getMessage(Locale.ROOT).replaceAll("\\s*\\R\\s*", ", ").replaceAll("\\s+", " ");
    }

    /// Keeps the class files, and hides those that lie beside a source.
    private final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {

        private final Optional<JavaSourceFile> main;

        InMemory(JavaFileManager files, Optional<JavaSourceFile> main) {
            super(files);
            this.main = main;
        }

        @Override
        public Iterable<JavaFileObject> list(
                Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurses) throws IOException {
            Iterable<JavaFileObject> all = super.list(location, name, kinds, recurses);
            return location != StandardLocation.CLASS_PATH
                    ? all
                    : Iterables.filter(
                            all,
                            file -> !"file".equals(file.toUri().getScheme())
                                    || program.classFiles().containsValue(Path.of(file.toUri())));
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject source) {
            if (main.equals(Optional.of(source))) {
                classesOfMain.add(name);
            }
            return new SimpleJavaFileObject(URI.create("memory:/class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return classes.computeIfAbsent(name, _ -> new ByteArrayOutputStream());
                }
            };
        }
    }
}
