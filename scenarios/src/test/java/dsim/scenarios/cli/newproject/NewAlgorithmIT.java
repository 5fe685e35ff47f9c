package dsim.scenarios.cli.newproject;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.Main;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code new algorithm} writes a project that Maven builds, tests and runs. */
@Tag("release")
class NewAlgorithmIT {

    @TempDir
    private Path directory;

    /** Runs a program and returns its output, after its exit code. */
    private static String run(Path directory, String... words) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(words).directory(directory.toFile()).redirectErrorStream(true);
        // Maven and its tests end before the optimizing compiler pays off.
        builder.environment()
                .put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -DargLine=-XX:TieredStopAtLevel=1");
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() + ": " + out;
    }

    private static boolean hasMaven() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(each -> Files.isExecutable(Path.of(each, "mvn")));
    }

    /** Stands for the packaged program: a jar without classes that refers to those under test. */
    private Path program() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Main.class.getName());
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Stream.of(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                                        .split(File.pathSeparator, -1))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        for (String name : new String[] {"dsim.jar", "dsim-junit.jar", "dsim-sources.jar", "dsim-javadoc.jar"}) {
            new JarOutputStream(Files.newOutputStream(directory.resolve(name)), manifest).close();
        }
        return directory.resolve("dsim.jar");
    }

    @Test
    void createsAProjectThatFindsItsFailingSeed() throws IOException, InterruptedException {
        Assumptions.assumeTrue(hasMaven(), "Maven is not on the PATH");
        String java = ProcessHandle.current().info().command().orElse("java");
        String jar = program().toString();
        Path project = directory.resolve("my-election");
        Path scenario = project.resolve("src/main/java/myelection/my-election-all-informed.yaml");

        String created = run(directory, java, "-jar", jar, "new", "algorithm", "my-election");
        String built = run(project, "mvn", "-q");
        Files.writeString(scenario, Files.readString(scenario).replace("within: 10s", "within: 1ms"));
        String broken = run(project, "mvn", "-q", "test");
        String command = broken.lines()
                .filter(line -> line.startsWith("replay: "))
                .findFirst()
                .orElse(broken)
                .substring("replay: ".length());
        String replayed = run(project, "sh", "-c", command);

        assertAll(
                () -> assertTrue(created.startsWith("0: my-election: created."), created),
                () -> assertTrue(built.contains("PASS"), built),
                () -> assertTrue(broken.contains("200 of 200 seeds failed, first: seed 1\n"), broken),
                () -> assertTrue(replayed.contains("1 of 1 seed failed, first: seed 1\n"), replayed));
        assertEquals(
                "2",
                run(directory, java, "-jar", jar, "new", "algorithm", "my-election")
                        .substring(0, 1));
    }
}
