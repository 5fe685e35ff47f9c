package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Journals;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
class SweepIT {

    private static final String SCENARIO = """
        stop: {at: 200s}
        network: {latency: 5ms..20ms, loss: 10%}
        nodes: {p: {run: bully, count: 9}}
        measure: [election.messages]
        """;

    private static final List<String> SWEEP =
            List.of("sweep", "long.yaml", "--vary", "nodes.p.count=8,9", "--seeds", "1..40", "--csv", "runs.csv");

    @TempDir
    private Path directory;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(directory.resolve("long.yaml"), SCENARIO);
        Files.createDirectory(directory.resolve("undisturbed"));
        Files.writeString(directory.resolve("undisturbed/long.yaml"), SCENARIO);
    }

    private Process start() throws IOException {
        return Program.process(directory, SWEEP.toArray(String[]::new));
    }

    private static Shell.Said sweep(Path folder) {
        return Shell.in(folder).run(SWEEP.toArray(String[]::new));
    }

    @Test
    void keepsFinishedRunsWhenKilledOrInterrupted() throws IOException, InterruptedException {
        Process killed = start();
        try {
            Journals.awaitLines(killed, directory, "long", 8);
        } finally {
            killed.destroyForcibly().waitFor();
        }

        long linesBefore = Journals.lines(directory, "long");
        Process interrupted = start();
        try (BufferedReader err = interrupted.errorReader(StandardCharsets.UTF_8);
                BufferedReader out = interrupted.inputReader(StandardCharsets.UTF_8)) {
            assertTrue(err.lines().anyMatch(line -> line.contains(" of 80 runs are reused from")));
            Journals.awaitLines(interrupted, directory, "long", linesBefore + 8);

            Program.signal(interrupted, "INT");

            String page = out.lines().collect(Collectors.joining("\n"));
            assertEquals(ExitCode.INTERRUPTED, interrupted.waitFor(), page);
            assertTrue(page.contains("; interrupted before the end"), page);
            String told = err.lines().map(String::strip).collect(Collectors.joining(" "));
            assertTrue(told.endsWith("run the same command to continue; no report was written"), told);
        } finally {
            interrupted.destroyForcibly();
        }

        Shell.Said rest = sweep(directory);
        Shell.Said whole = sweep(directory.resolve("undisturbed"));
        assertTrue(rest.err().contains(" of 80 runs are reused from"), rest.err());
        assertEquals(whole.out(), rest.out());
        assertEquals(
                Files.readString(directory.resolve("undisturbed/runs.csv")),
                Files.readString(directory.resolve("runs.csv")));
    }
}
