package dsim.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.live.recording.ObserverClock;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecordingFileTest {

    private static final Path MARKET =
            Path.of("src/test/resources/releases/0.12.0/recordings/live-arbitrage-kraken.rec");

    /// A full model ends the replay in this way. The recording has a step at 1.994 s, and its only cycle begins at
    /// 2.230 s.
    @Test
    void aReplayThatEndsEarlyCountsNothingLater() throws Exception {
        RecordingFile file = RecordingFile.open(Shell.in(Path.of("")).console(), MARKET, new Consent(false));
        AtomicLong now = new AtomicLong();

        ReplayedRecording cut = file.replay(
                new ObserverClock(() -> 0), () -> now.get() > 1_900_000_000, event -> now.set(event.timeNanos()));

        assertTrue(cut.isIdentical());
        assertEquals(1_993_871_244, cut.result().run().virtualNanos());
        assertEquals(0, opportunities(cut.result().run()));
        assertEquals(1, opportunities(file.replay().result().run()));
    }

    private static double opportunities(RunResult run) {
        return run.metrics().get("arbitrage.opportunities").value().orElseThrow();
    }
}
