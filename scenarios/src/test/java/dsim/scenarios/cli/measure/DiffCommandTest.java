package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiffCommandTest {

    private static final String SCENARIO = "bully-coordinator-collapses";

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void setUp() {
        shell = Shell.in(directory);
    }

    @Test
    void findsNoDifferenceBetweenARunAndItsRecord() {
        shell.run("run", SCENARIO, "--out", "here");

        Shell.Said said = shell.run("diff", "here", SCENARIO);

        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        assertTrue(said.out().contains("PASS      all events are the same"), said.out());
    }

    /** The oracle is a comparison of the event logs, line by line. */
    @Test
    void findsTheFirstDifferentEvent() throws IOException {
        String[] change = {"--set", "network.loss=10%"};
        shell.run("run", SCENARIO, "--out", "a", "--log", "json");
        shell.run("run", SCENARIO, "--out", "b", "--log", "json", change[0], change[1]);
        long same = Files.mismatch(directory.resolve("a/events.jsonl"), directory.resolve("b/events.jsonl"));
        long event = Files.readString(directory.resolve("a/events.jsonl"))
                        .substring(0, (int) same)
                        .lines()
                        .count()
                + (Files.readString(directory.resolve("a/events.jsonl")).charAt((int) same - 1) == '\n' ? 1 : 0);

        Shell.Said said = shell.run("diff", SCENARIO, "--change", "network.loss=10%", "--html", "diff.html");

        assertEquals(ExitCode.DIVERGED, said.exitCode(), said.err());
        assertTrue(said.out().contains("DIVERGED  the first different event is event " + event + "\n"), said.out());
        assertEquals(3, Files.readString(directory.resolve("diff.html")).split("<div class=\"spacetime\">", -1).length);
    }

    @Test
    void comparesSeeds() {
        Shell.Said said = shell.run("diff", SCENARIO, "--seed", "1", "--change", "seed=2");

        assertTrue(said.out().contains("A: " + SCENARIO + ", seed 1"), said.out());
        assertTrue(said.out().contains("B: " + SCENARIO + ", seed 2"), said.out());
    }
}
