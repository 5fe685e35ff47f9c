package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/// Nine samples cannot decide a test at the level 0.1, so every report must be the same as without a bootstrap.
class SmallBootstrapTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "measure powerlaw values.txt",
                "measure alpha values.txt",
                "measure alpha --rules preferential --attractiveness 0 --list-limit 50 --sizes 300 --seeds 1..3"
            })
    @Tag("proof")
    void reportsATestOnlyFromTenSamples(String command) throws IOException {
        Files.write(
                directory.resolve("values.txt"),
                IntStream.rangeClosed(1, 2000)
                        .mapToObj(rank -> "" + Math.round(StrictMath.pow(2000.0 / rank, 1 / 1.5)))
                        .toList());

        ObjectNode untested = report(command, 0);

        assertEquals(untested, report(command, 1));
        assertEquals(untested, report(command, 9));
        assertNotEquals(untested, report(command, 10));
    }

    private ObjectNode report(String command, int samples) {
        Shell.Said said = Shell.in(directory).run((command + " --json --bootstrap " + samples).split(" ", -1));
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return (ObjectNode) new ObjectMapper().readTree(said.out());
    }
}
