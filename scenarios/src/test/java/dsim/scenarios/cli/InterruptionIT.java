package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Program;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("proof")
class InterruptionIT {

    /** More virtual time than anybody waits for. */
    private static final String ENDLESS = """
        stop: {at: 100000h, max-events: 1000000000000}
        nodes: {p: {run: bully, count: 9}}
        expect: [{always: lower-never-leads}]
        """;

    @TempDir
    private Path directory;

    @Test
    void printsPartialResults() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("endless.yaml"), ENDLESS);
        Process process = Program.process(directory, "run", "endless.yaml", "--log", "columns");
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            assertTrue(out.readLine().contains(" start "));
            // The check has nothing to test until the first election has ended.
            assertTrue(out.lines().skip(5_000).findFirst().isPresent());

            Program.signal(process, "INT");

            String rest = out.lines().collect(Collectors.joining("\n"));
            assertTrue(rest.contains("  passed  always lower-never-leads"), rest);
            assertTrue(rest.contains("  FAILED  not-stopped"), rest);
            assertTrue(rest.contains("  record    not saved: the run was interrupted"), rest);
            assertEquals(ExitCode.INTERRUPTED, process.waitFor());
            assertFalse(Files.exists(directory.resolve("dsim-runs")));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void isReportedByAHunt() throws IOException, InterruptedException {
        Process process = Program.process(directory, "hunt", "bully-bug-old-leader", "--seeds", "1..10000000");
        try (BufferedReader err = process.errorReader(StandardCharsets.UTF_8);
                BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            Program.awaitProgress(err, "seeds");

            Program.signal(process, "INT");

            String report = out.lines().map(String::strip).collect(Collectors.joining(" "));
            assertTrue(report.contains("; interrupted before the end"), report);
            assertEquals(ExitCode.INTERRUPTED, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void leavesAStudyWithoutAVerdict() throws IOException, InterruptedException {
        Process process =
                Program.process(directory, "measure", "distribution", "--sizes", "200", "--runs", "1000", "--json");
        try (BufferedReader err = process.errorReader(StandardCharsets.UTF_8);
                BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            Program.awaitProgress(err, "trials");

            Program.signal(process, "INT");

            JsonNode report = JsonMapper.shared().readTree(out.lines().collect(Collectors.joining("\n")));
            assertEquals("inconclusive", report.get("verdict").asString());
            assertEquals(ExitCode.INTERRUPTED, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("release")
    void marksAStudyThatJudgesNothingAsInconclusive() throws IOException, InterruptedException {
        String sizes = IntStream.range(100, 400).mapToObj(Integer::toString).collect(Collectors.joining(","));
        Process process =
                Program.process(directory, "measure", "alpha", "--sizes", sizes, "--seeds", "1..1000", "--json");
        try (BufferedReader err = process.errorReader(StandardCharsets.UTF_8);
                BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            Program.awaitProgress(err, "trials");

            Program.signal(process, "INT");

            JsonNode report = JsonMapper.shared().readTree(out.lines().collect(Collectors.joining("\n")));
            assertEquals("inconclusive", report.path("verdict").asString());
            assertEquals(ExitCode.INTERRUPTED, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void letsAnExplorationSayWhichBoundIsComplete() throws IOException, InterruptedException {
        Process process = Program.process(directory, "explore", "raft-leader-crash");
        try (BufferedReader err = process.errorReader(StandardCharsets.UTF_8);
                BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            assertTrue(err.readLine().startsWith("dsim: bound "));

            Program.signal(process, "INT");

            String report = out.lines().map(String::strip).collect(Collectors.joining(" "));
            assertTrue(report.matches(".*interrupted in bound (1; bound 0|2; bound 1) is complete.*"), report);
            assertEquals(ExitCode.INTERRUPTED, process.waitFor());
        } finally {
            process.destroyForcibly();
        }
    }
}
