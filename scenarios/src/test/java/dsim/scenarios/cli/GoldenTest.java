package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shipped scenarios pass, and some of them print exactly what is in a file. {@code -Dgolden.renew=true} updates the files: read
 * the changes before committing them.
 */
class GoldenTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    @TempDir
    private Path directory;

    static Stream<String> scenarios() {
        return AlgorithmRegistry.ofClassPath().scenarios().names().stream();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    @Tag("proof")
    void printsAPassedScenario(String scenario) {
        Shell.Said said = Shell.in(directory).run("run", scenario, "--brief");

        assertEquals("", said.err());
        assertEquals(ExitCode.OK, said.exitCode(), said.out());
        // A story never folds a planned fault, and this storm plans more faults than a screen has room for.
        assertEquals(
                !scenario.equals("bully-storm-then-calm"),
                said.out().lines().count() < 24,
                "does not fit a screen:\n" + said.out());
        assertFalse(Pattern.compile("Warnings|[{}\u00a0]").matcher(said.out()).find(), said.out());
        assertEquals(
                scenario.contains("-bug-"),
                said.out().replaceAll("\\s+", " ").contains("'dsim hunt " + scenario + "' finds the bug"),
                said.out());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "arbitrage-stale-quotes",
                "bitcoin-tampered-block",
                "bully-storm-then-calm",
                "gcd-leader-crash",
                "gossip-churn"
            })
    void printsARunReport(String scenario) throws IOException {
        assertGolden(
                "run-" + scenario + ".txt",
                Shell.in(directory).run("run", scenario).out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully-coordinator-collapses", "ring-process-five-starts", "chang-roberts-all-start"})
    void printsAnEventLog(String scenario) throws IOException {
        Shell.Said said = Shell.in(directory).run("run", scenario, "--narrate");

        String story = said.out().substring(0, said.out().indexOf("\n\n") + 1);
        assertGolden("narrate-" + scenario + ".txt", story);
    }

    private static void assertGolden(String file, String text) throws IOException {
        if (Boolean.getBoolean("golden.renew")) {
            Files.createDirectories(GOLDEN);
            Files.writeString(GOLDEN.resolve(file), text);
        }
        assertEquals(Files.readString(GOLDEN.resolve(file)), text, file + " (-Dgolden.renew=true updates it)");
    }
}
