package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

/** A study in a process of its own, which is ended from outside. */
@Tag("proof")
class PowerLawIT {

    private static final int VALUES = 20_000;

    @TempDir
    private Path directory;

    /** The quantiles of the law of exponent 2.5 from 1 up: 1 / (1 - u)^(2/3). */
    private static String quantiles() {
        return IntStream.range(0, VALUES)
                .mapToObj(i -> String.valueOf(StrictMath.pow(1 - (i + 0.5) / VALUES, -2 / 3.0)))
                .collect(Collectors.joining("\n"));
    }

    @Test
    void reportsTheFitIfTheBootstrapIsInterrupted() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("reals.txt"), quantiles());
        Process process = Program.process(
                directory, "measure", "powerlaw", "reals.txt", "--bootstrap", "1000000", "--html", "page.html");
        try (BufferedReader err = process.errorReader(StandardCharsets.UTF_8);
                BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            Program.awaitProgress(err, "samples");

            Program.signal(process, "INT");

            String page = out.lines().collect(Collectors.joining("\n"));
            assertEquals(ExitCode.INTERRUPTED, process.waitFor(), page);
            assertTrue(page.contains("2.50"), page);
            assertTrue(page.contains("untested: a test of the fit needs a bootstrap"), page);
            String rest = err.lines().collect(Collectors.joining("\n"));
            assertTrue(
                    rest.replaceAll("\\s+", " ")
                            .contains("interrupted: the fit is reported without a p-value; no report was written"),
                    rest);
        } finally {
            process.destroyForcibly();
        }
    }
}
