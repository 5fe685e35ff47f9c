package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/// The default seeds of `measure alpha` suffice for overlays of a lab's size.
class AlphaSeedsTest {

    @TempDir
    private Path directory;

    @Tag("proof")
    @Test
    void theDefaultAgreesWithOtherSeeds() {
        assertEquals(median(" --seeds 1001..1100"), median(""), 0.2);
    }

    @Test
    void fiveGivenSeedsGiveTheFigureOfEarlierReleases() {
        assertEquals(4.32, median(" --seeds 1..5"), 0.005);
    }

    private double median(String seeds) {
        String study = "measure alpha --rules preferential --attractiveness 0 --sizes 15 --bootstrap 0 --json";
        Shell.Said said = Shell.in(directory).run((study + seeds).split(" ", -1));
        return new ObjectMapper()
                .readTree(said.out())
                .at("/overlays/0/alphaMedian")
                .asDouble();
    }
}
