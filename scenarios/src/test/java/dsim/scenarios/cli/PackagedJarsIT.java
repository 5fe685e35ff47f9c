package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.scenarios.testkit.PythonLab;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/// The two jars that users get. The profile `dist` adds classes to them, and only then runs these tests.
@Tag("packaged")
@Tag("dist")
class PackagedJarsIT {

    private static final Path LIBRARY = Path.of("target/dsim-library.jar").toAbsolutePath();

    /// The packages that come with the JDK, with JUnit, and with Guava, on which the library depends.
    private static final String PROVIDED = "(java|javax|com/sun|org/(w3c|xml|junit|opentest4j)|com/google/common)/.*";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"dsim.jar", "dsim-library.jar"})
    @Tag("proof")
    void containEveryClassThatDsimCalls(String name) throws IOException {
        try (ZipFile jar = new ZipFile("target/" + name)) {
            Set<String> called = new TreeSet<>();
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("dsim/(?!shaded/).*\\.class")) {
                    collect(new ClassReader(jar.getInputStream(entry)), called);
                }
            }

            List<String> missing = called.stream()
                    .filter(type -> !type.matches(PROVIDED) && jar.getEntry(type + ".class") == null)
                    .toList();

            assertEquals(List.of(), missing);
        }
    }

    @Test
    @Tag("proof")
    void runAJavaProgramFromTheLibrary() throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("Hello.java"),
                "class Hello { public static void main(String[] words) { System.out.println(\"ready 7\"); } }");

        assertPasses("java: Hello.java");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dsim.jar", "dsim-library.jar"})
    @Tag("proof")
    void offerTheCommandToJavaPrograms(String name) throws IOException, InterruptedException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("hello.py"), "print('ready')");
        Files.writeString(directory.resolve("python.yaml"), "{stop: {at: 1s}, nodes: {a: {python: hello.py}}}");
        Files.writeString(directory.resolve("prices.csv"), "EUR,USD,1.1\nEUR,GBP,0.9\nGBP,USD,1.25\n");
        Stream<String> libraries = Splitter.on(File.pathSeparator)
                .splitToStream(System.getProperty("java.class.path"))
                .filter(jar ->
                        Path.of(jar).toUri().getPath().matches(".*/(com/google/guava|org/junit|org/opentest4j)/.*"));
        String classPath = Stream.concat(
                        Stream.of(name, "test-classes")
                                .map(file -> LIBRARY.resolveSibling(file).toString()),
                        libraries)
                .collect(Collectors.joining(File.pathSeparator));

        Process host = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        ToolHost.class.getName())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        assertEquals("", new String(host.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        assertEquals(0, host.waitFor());
    }

    @Test
    void runAPythonProgramFromTheLibrary() throws IOException, InterruptedException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("hello.py"), "print('ready 7')");

        assertPasses("python: hello.py");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Tag("proof")
    void loadTheirClassesFromTheArchiveOfTheLauncher() throws IOException, InterruptedException {
        assumeTrue(Files.exists(Path.of("target/dsim.classlist")), "the build has left out the list of classes");
        assumeTrue(System.getProperty("java.vm.name").contains("Server VM"), "only HotSpot has such archives");

        assertEquals("shared objects file", sourceOf(Main.class, Files.readString(Path.of("target/dsim.classlist"))));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void keepTheArchiveOfJavaIfTheLauncherCannotMakeOne() throws IOException, InterruptedException {
        assumeTrue(System.getProperty("java.vm.info").contains("sharing"), "this Java has no archive");

        assertEquals("shared objects file", sourceOf(Object.class, "java/lang/Object id: 0\njava/lang/String id: 0\n"));
    }

    /// Runs a copy of the launcher with a list of classes, and returns where Java has loaded a class from.
    private String sourceOf(Class<?> type, String classList) throws IOException, InterruptedException {
        Files.copy(Path.of("target/dsim"), directory.resolve("dsim"));
        Files.copy(Path.of("target/dsim.jar"), directory.resolve("dsim.jar"));
        Files.writeString(directory.resolve("dsim.classlist"), classList);
        ProcessBuilder launcher = new ProcessBuilder("sh", "dsim", "--version").directory(directory.toFile());
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        launcher.environment().put("DSIM_JAVA_OPTS", "-Xlog:class+load");
        Process process = launcher.redirectErrorStream(true).start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), out);
        String prefix = " " + type.getName() + " source: ";
        return out.lines()
                .filter(line -> line.contains(prefix))
                .map(line -> line.substring(line.indexOf(prefix) + prefix.length()))
                .findFirst()
                .orElse(out);
    }

    private void assertPasses(String program) throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 1s}, nodes: {a: {" + program + "}}, expect: [{finally: {prints: 'ready [0-9]'}}]}");
        ImmutableList<String> classPath = Splitter.on(File.pathSeparator)
                .splitToStream(System.getProperty("java.class.path"))
                .filter(jar -> Path.of(jar).toUri().getPath().contains("/com/google/guava/"))
                .collect(ImmutableList.toImmutableList());
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        LIBRARY + File.pathSeparator + String.join(File.pathSeparator, classPath),
                        Main.class.getName(),
                        "run",
                        "s.yaml")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), out);
    }

    private static void collect(ClassReader reader, Set<String> called) {
        Remapper collector = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String type) {
                called.add(type);
                return type;
            }
        };
        reader.accept(new ClassRemapper(new ClassWriter(0), collector), ClassReader.SKIP_DEBUG);
    }
}
