package dsim.scenarios.hunt.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A hunt with random loss ends with a file that the correct algorithm passes, or else names the broken assumption.
class LossyHuntTest {

    @TempDir
    private Path directory = Path.of("");

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({"1%, 77, false", "5%, 5, false", "5%, 2, true"})
    @Tag("proof")
    void excusesExactlyTheFailuresOfTheCorrectRing(String loss, int seed, boolean needsLoss) {
        Shell.Said hunt =
                dsim("hunt ring-bug-no-skip --jobs 1 --json --loss " + loss + " --seeds " + seed + ".." + seed);

        JsonNode report = new ObjectMapper().readTree(hunt.out());
        assertEquals(needsLoss ? 1 : 0, report.path("brokenAssumptions").size());
        dsim("run hunt-ring-bug-no-skip-" + seed
                        + ".yaml --set nodes.p.params.bug=none --set nodes.late.params.bug=none")
                .assertSays(needsLoss ? 1 : ExitCode.OK);
    }
}
