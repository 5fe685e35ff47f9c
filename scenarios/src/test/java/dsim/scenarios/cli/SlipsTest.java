package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The first slips of a new user lose nothing, and are answered with a command that works.
class SlipsTest {

    private static final String SCENARIO = "stop: {at: 2s}\nnodes: {p: {run: bully, count: 3}}\n";

    @TempDir
    private Path directory;

    private Shell.Said run(String command) {
        return Shell.in(directory).run(command.split(" "));
    }

    @Test
    void keepsAnInputThatIsNamedAsOutput() throws IOException {
        Path file = Files.writeString(directory.resolve("lab.yaml"), SCENARIO);

        run("run lab.yaml --csv ./lab.yaml").assertSays(ExitCode.USAGE, "is also an input");

        assertEquals(SCENARIO, Files.readString(file));
    }

    @Test
    void keepsAFileThatTheScenarioReads() throws IOException {
        Path file = Files.writeString(directory.resolve("delays.csv"), "5ms\n7ms\n");
        Files.writeString(
                directory.resolve("lab.yaml"), SCENARIO + "network: {latency: {dist: empirical, file: delays.csv}}");

        run("run lab.yaml --csv delays.csv").assertSays(ExitCode.USAGE, "is also an input");

        assertEquals("5ms\n7ms\n", Files.readString(file));
    }

    @Test
    void replacesOnlyItsOwnSideFiles() throws IOException {
        Path notes = Files.writeString(directory.resolve("run.csv"), "my notes\n");

        run("run bully-leader-crash --seed 1 --html run.html").assertSays(ExitCode.OK, "run.csv is kept");
        run("run bully-leader-crash --seed 2 --html run.html")
                .assertSays(ExitCode.OK, "run.json replaced", "run-2.csv replaced");

        assertEquals("my notes\n", Files.readString(notes));
        assertFalse(Files.exists(directory.resolve("run-3.csv")));
    }

    @ParameterizedTest
    @CsvSource({
        "run bully-leader-crash --set loss=5%, dsim run bully-leader-crash --set network.loss=5%",
        "run bully-leader-crash --count 10, dsim run bully-leader-crash --nodes 10",
        "run torrent-server-against-peers --clients 5, dsim run torrent-server-against-peers --nodes client=5",
        "live run bully-leader-crash --delay 1s, dsim live run bully-leader-crash --latency 1s",
        "run chord-lab --kill n6@40s, dsim run chord-lab --crash n6@40s",
        "run chord-lab --join n6@40s, dsim run chord-lab --set nodes.n6.start=40s",
        "measure gossip, dsim measure alpha",
        "run lab.py, dsim new python lab",
        "run Lab.java, dsim new java lab",
        "run report.json, dsim list",
        "replay report.json, dsim list",
        "replay lab.py, dsim new python lab",
        "replay bully-leader-crash, dsim run bully-leader-crash",
        "run lab, dsim run lab/first.yaml",
        "bully-leader-crash --seed 7, dsim run bully-leader-crash --seed 7",
        "live raft-leader-crash, dsim live run raft-leader-crash",
        "run bully-leader-crash --seeds 1..10, dsim sweep bully-leader-crash --seeds 1..10",
        "run bully-leader-crash --json out.json, dsim run bully-leader-crash --json > out.json",
        "measure bully, dsim measure elections",
        "measure degrees.csv, dsim measure powerlaw degrees.csv"
    })
    void answersWithACommand(String slip, String remedy) throws IOException {
        Files.writeString(directory.resolve("lab.py"), "import socket\n");
        Files.writeString(directory.resolve("Lab.java"), "class Lab {}\n");
        Files.writeString(directory.resolve("report.json"), "{\n  \"title\": \"a run\"\n}\n");
        Files.writeString(directory.resolve("degrees.csv"), "1\n2\n");
        Files.writeString(Files.createDirectory(directory.resolve("lab")).resolve("first.yaml"), SCENARIO);

        Shell.Said said = run(slip);

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.err().endsWith("  " + remedy + "\n"), said.err());
    }

    @ParameterizedTest
    @CsvSource({
        "sweep lab.yaml",
        "hunt lab.yaml",
        "explore lab.yaml",
        "measure alpha --rules uniform --sizes 10",
        "measure elections --sizes 3 --loss 1%"
    })
    @Tag("proof")
    void takesABareNumberAsTheNumberOfSeeds(String command) throws IOException {
        Files.writeString(directory.resolve("lab.yaml"), SCENARIO + "expect: [{finally: leader-agreed}]");

        Shell.Said count = run(command + " --csv - --seeds 3");

        assertEquals(run(command + " --csv - --seeds 1..3").out(), count.out());
        assertTrue(!count.out().isEmpty() || count.err().contains("3 seeds (1..3)"), count.err());
        run(command + " --seeds 0").assertSays(ExitCode.USAGE, "0..0");
    }

    @ParameterizedTest
    @CsvSource({"--seeds 20, --seeds 20", "--seeds=20, --seeds=20", "--seeds 5..20, --seeds 5..20"})
    void advisesARangeOfSeeds(String given, String advised) {
        run("run bully-leader-crash " + given).assertSays(ExitCode.USAGE, "sweep bully-leader-crash " + advised);
    }

    /// Cut at 0, the mean is μ Φ(μ/σ) + σ φ(μ/σ) = 5.07 ms.
    @Test
    void warnsOfALatencyWithAnotherMean() throws IOException {
        Files.writeString(
                directory.resolve("lab.yaml"),
                SCENARIO + "network: {latency: {dist: normal, mean: 2ms, deviation: 10ms}}");

        run("check lab.yaml").assertSays(ExitCode.OK, "the real mean is about 5.1ms");
    }
}
