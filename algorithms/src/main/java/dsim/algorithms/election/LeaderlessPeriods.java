package dsim.algorithms.election;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.election.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.ElectionObservation.LeaderLost;
import dsim.check.Measurement;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.LongSummaryStatistics;

/**
 * The periods without an agreed leader. A period lasts from the first node that misses its leader or starts an election until all
 * nodes agree; elections of several nodes in between belong to it.
 */
final class LeaderlessPeriods implements TraceSink {

    private static final double NANOS = 1e9;

    private final Leadership leadership;
    private final LongSummaryStatistics endedNanos = new LongSummaryStatistics();
    private long begun;
    private long started;
    private long restarted;
    private long sinceNanos;
    private boolean open;

    /**
     * Observes a run from its start.
     *
     * @param leadership receives each event before this object does
     */
    LeaderlessPeriods(Leadership leadership) {
        this.leadership = leadership;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            onObservation(event);
        }
        if (open && leadership.hasCommonLeader()) {
            open = false;
            endedNanos.accept(event.timeNanos() - sinceNanos);
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    private void onObservation(TraceEvent event) {
        started += event.subject() instanceof ElectionStarted ? 1 : 0;
        restarted += event.subject() instanceof ElectionRestarted ? 1 : 0;
        if (!open && (event.subject() instanceof LeaderLost || event.subject() instanceof ElectionStarted)) {
            open = true;
            begun++;
            sinceNanos = event.timeNanos();
        }
    }

    /**
     * The number of periods: {@code election.count}. Parts: the periods and how many ended with a leader, the elections of single
     * nodes in them and how many were restarted.
     */
    Measurement count() {
        return Measurement.of(
                begun,
                (double) begun,
                ImmutableMap.of(
                        "leaderless", (double) begun,
                        "agreed", (double) endedNanos.getCount(),
                        "elections", (double) started,
                        "restarted", (double) restarted));
    }

    /** The length of the periods that ended: {@code election.duration}, in seconds. The value is the longest. */
    Measurement duration() {
        return endedNanos.getCount() == 0
                ? Measurement.NONE
                : Measurement.of(
                        endedNanos.getCount(),
                        endedNanos.getMax() / NANOS,
                        ImmutableMap.of(
                                "min", endedNanos.getMin() / NANOS,
                                "mean", endedNanos.getAverage() / NANOS,
                                "max", endedNanos.getMax() / NANOS));
    }
}
