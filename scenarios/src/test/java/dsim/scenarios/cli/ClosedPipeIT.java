package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A simulation stops when the reader of its events has gone, unless it has files to write.
@Tag("proof")
class ClosedPipeIT {

    @ParameterizedTest
    @CsvSource({"--narrate, 130", "--log columns, 130", "--narrate --csv a.csv, 0", "--narrate --out saved, 0"})
    void stopsUnlessFilesAreAskedFor(String options, int exitCode, @TempDir Path directory)
            throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 30min}, network: {loss: 50%}, nodes: {p: {run: bully, count: 4}}}");
        Process run = Program.process(directory, ("run s.yaml " + options).split(" ", -1));

        try {
            run.getInputStream().close();

            assertThat(run.waitFor()).isEqualTo(exitCode);
        } finally {
            run.destroyForcibly();
        }
    }
}
