package dsim.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.scenarios.run.record.RunPlan;
import dsim.scenarios.run.record.RunRecord;
import dsim.trace.Digest;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The record has 10,002 events, one in each nanosecond, and a checkpoint after every fourth event.
class VerifiedPrefixTest {

    private static final int EVENTS = 10_002;
    private static final int NO_EVENT = 0;

    private static void play(TraceSink sink, int events, int changedEvent) {
        TraceEvent event = new TraceEvent();
        Address node = Address.of("n1", 1);
        for (int number = 1; number <= events; number++) {
            sink.on(event.set(TraceEvent.Kind.TIMER, number, node, number == changedEvent ? "changed" : "tick"));
        }
    }

    private static VerifiedPrefix upTo(long nanos) {
        Digest digest = new Digest();
        play(digest, EVENTS, NO_EVENT);
        assertEquals(4, digest.checkpoints().interval());
        RunPlan plan = new RunPlan("ticks", "1", "", Optional.empty());
        return new VerifiedPrefix(new RunRecord(plan, digest.hex(), digest.checkpoints()), nanos);
    }

    @ParameterizedTest
    @CsvSource({"9, 9, false", "9, 12, false", "9, 13, true", "12, 16, false", "12, 17, true"})
    void noticesAChangeUpToTheFirstCheckpointAfterTheInstant(long instant, int changedEvent, boolean isIdentical) {
        VerifiedPrefix prefix = upTo(instant);

        play(prefix, 20, changedEvent);

        assertEquals(instant, prefix.events());
        assertEquals(isIdentical, prefix.isIdentical());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void comparesTheWholeDigestAfterTheLastCheckpoint(boolean isSameRun) {
        VerifiedPrefix prefix = upTo(EVENTS - 1);

        play(prefix, EVENTS, isSameRun ? NO_EVENT : EVENTS);

        assertEquals(isSameRun, prefix.isIdentical());
    }
}
