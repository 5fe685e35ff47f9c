package dsim.scenarios.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.base.Ticker;
import com.google.common.collect.Iterables;
import com.google.common.io.Resources;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Mistakes in an algorithm that `--algorithms` has loaded.
class UsersMistakesTest {

    private static final List<String> COMMANDS =
            List.of("run s.yaml", "hunt s.yaml --seeds 1..1", "sweep s.yaml --seeds 1..2", "live run s.yaml");

    @TempDir
    private static Path classes;

    @TempDir
    private Path directory;

    @BeforeAll
    static void compile() throws IOException {
        Path source = Files.write(
                classes.resolve("Votes.java"),
                Resources.toByteArray(Resources.getResource(UsersMistakesTest.class, "Votes.java.txt")));
        Files.writeString(
                Files.createDirectories(classes.resolve("META-INF/services"))
                        .resolve("dsim.algorithm.AlgorithmProvider"),
                "mine.Votes");
        String[] arguments = {
            "-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString(), source.toString()
        };
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, arguments));
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "metric", "role", "observer", "recursion"})
    void areShownWithTheirLine(String part) throws IOException {
        int line = 1
                + Iterables.indexOf(
                        Files.readAllLines(classes.resolve("Votes.java")), text -> text.endsWith("// " + part));
        writeScenario(part);

        // Only the report of a single run asks the observers.
        for (String command : part.equals("observer") ? List.of("run s.yaml") : COMMANDS) {
            Shell.Said said = Shell.in(directory).run(arguments(command));

            said.assertSays(70, "mine.Votes", "(Votes.java:" + line + ")");
            assertFalse(said.err().contains("report"), said.err());
        }
    }

    @Test
    void areNotBlamedForABugOfDsim() throws IOException {
        writeScenario("none");
        Ticker broken = new Ticker() {
            @Override
            public long read() {
                throw new IllegalStateException("no time");
            }
        };

        Shell.in(directory).with(broken).run(arguments("run s.yaml")).assertSays(70, "Please report");
    }

    @Test
    void areBadInputIfTheyExhaustTheMemory() throws IOException {
        writeScenario("memory");

        for (String command : COMMANDS) {
            Shell.in(directory).run(arguments(command)).assertSays(2, "DSIM_JAVA_OPTS");
        }
    }

    /// This needs new processes, because the JVM of the tests has all assertions enabled.
    @Test
    @Tag("proof")
    void failARunIfTheyBreakAnAssertion() throws IOException, InterruptedException {
        writeScenario("assert");

        inNewJvm("hunt s.yaml --seeds 1..1 --no-shrink --json").assertSays(1, "AssertionError");
        inNewJvm("run s.yaml", "-da:mine...").assertSays(0);
    }

    private Shell.Said inNewJvm(String command, String... options) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of(options));
        words.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(
                List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        words.addAll(List.of(arguments(command)));
        Process process = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String out = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Shell.Said(process.waitFor(), out, "");
    }

    private void writeScenario(String wrongPart) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 5min}
            nodes: {n: {run: votes, count: 2, params: {wrong: %s}}}
            expect: [{always: fine}]
            measure: [count]
            """.formatted(wrongPart));
    }

    private static String[] arguments(String command) {
        List<String> words = new ArrayList<>(List.of("--algorithms", classes.toString()));
        words.addAll(List.of(DocsTest.words(command)));
        return words.toArray(String[]::new);
    }
}
