package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The table of a Berkeley round shows how far each clock has moved, beside the textbook's correction.
class BerkeleyMovesTest {

    @TempDir
    private Path directory;

    /// Each of the four differences is too low by the delay, and the master's time ages by the same delay on its way.
    @ParameterizedTest
    @ValueSource(ints = {10, 300})
    void aSlaveMissesItsCorrectionByTwoDelays(int millis) {
        double delay = millis / 1e3;
        double average = (50 - 4 * delay) / 5;
        double correction = average - (25 - delay);

        WorkedExample.of(directory, "berkeley-lab", "network.latency=" + millis + "ms")
                .has("/round/0/moved", average)
                .has("/round/1/correction", correction)
                .has("/round/1/moved", correction - 2 * delay);
    }

    @Test
    void aClockThatIgnoresCorrectionsDoesNotMove() {
        WorkedExample.of(directory, "berkeley-lab", "nodes.kmc.params.adjust=none", "stop.at=5s")
                .has("/round/1/moved", 0);
    }

    @Test
    void aLaterRoundDoesNotStandInForALostCorrection() {
        WorkedExample run = WorkedExample.of(directory, "berkeley-lab", "faults=[{at: 2505ms, for: 1s, crash: kmc}]");

        assertEquals("null", run.json().at("/round/1/moved").toString());
    }
}
