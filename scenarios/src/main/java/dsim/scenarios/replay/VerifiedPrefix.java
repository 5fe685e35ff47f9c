package dsim.scenarios.replay;

import dsim.scenarios.run.record.RunRecord;
import dsim.trace.Digest;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;

/// Verifies the beginning of a replay: up to an instant, and on to the record's next checkpoint.
final class VerifiedPrefix implements TraceSink {

    private final RunRecord record;
    private final long nanos;
    private final Digest digest = new Digest();
    private long events;

    VerifiedPrefix(RunRecord record, long nanos) {
        this.record = record;
        this.nanos = nanos;
    }

    @Override
    public void on(TraceEvent event) {
        digest.on(event);
        if (event.timeNanos() <= nanos) {
            events = digest.events();
        }
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    /// The number of events up to the instant.
    long events() {
        return events;
    }

    /// The number of events that the replay needs. It includes the first event after the instant, which proves that no
    /// event is missing.
    long needed() {
        long interval = record.marks().interval();
        return (events / interval + 1) * interval;
    }

    boolean isIdentical() {
        return digest.hex().equals(record.digest())
                || record.marks().firstDifference(digest.checkpoints()).after() >= needed();
    }
}
