package dsim.algorithms.election.history;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionObservation.Withdrew;
import dsim.check.Measurement;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;

/// The periods without an agreed leader, and the elections in them. A period lasts from the first node that misses its
/// leader or starts an election until all nodes agree.
///
/// All that nodes start during a period, or at the instant of its begin, counts as one election. But an election can
/// die out without agreement, for example if its announcement skips a node. The next start is then a further election
/// in the same period.
public final class LeaderlessPeriods implements StateSink {

    public static final Aggregate<LeaderlessPeriods> OF_RUN =
            new Aggregate<>(shared -> new LeaderlessPeriods(shared.of(Leadership.OF_RUN)));

    /// An election has died out if no node waits for its result, and no node has reported a step of it for so long.
    private static final long SILENCE_NANOS = 5_000_000_000L;

    private final Leadership leadership;
    private final List<Long> endedNanos = new ArrayList<>();

    /// The running nodes that have missed their leader or started an election, and know no new leader yet.
    private final Set<Address> waiting = new HashSet<>();

    private int elections;
    private long electionAtNanos = -1;
    private long lastStepNanos;
    private long started;
    private long restarted;
    private long sinceNanos;
    private boolean open;

    /// Observes a run from its start.
    ///
    /// @param leadership receives each event before this object does
    public LeaderlessPeriods(Leadership leadership) {
        this.leadership = leadership;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            onObservation(event);
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            waiting.remove(event.node());
        }
        if (open && leadership.hasCommonLeader()) {
            open = false;
            endedNanos.add(event.timeNanos() - sinceNanos);
        }
    }

    private void onObservation(TraceEvent event) {
        if (!(event.subject() instanceof ElectionObservation observation)) {
            return;
        }
        started += observation instanceof ElectionStarted ? 1 : 0;
        switch (observation) {
            case LeaderLost _, ElectionStarted _ -> {
                onStart(event.timeNanos());
                waiting.add(event.node());
                lastStepNanos = event.timeNanos();
            }
            case BecameLeader _, AcceptedLeader _, Withdrew _ -> {
                waiting.remove(event.node());
                lastStepNanos = event.timeNanos();
            }
            case ElectionRestarted _ -> restarted++;
            case Joined _ -> {} // a new node waits only once it misses a leader
        }
    }

    private void onStart(long nowNanos) {
        if (!open && nowNanos == electionAtNanos) {
            endedNanos.removeLast(); // the nodes agreed only because this node had not had its turn yet
        } else if (!open || (waiting.isEmpty() && nowNanos - lastStepNanos > SILENCE_NANOS)) {
            elections++;
            electionAtNanos = nowNanos;
            sinceNanos = open ? sinceNanos : nowNanos;
        }
        open = true;
    }

    int elections() {
        return elections;
    }

    /// The number of elections: `election.count`. Parts: the periods and how many ended with a leader, the elections of
    /// single nodes in them and how many were restarted.
    public Measurement count() {
        return Measurement.of(
                elections,
                (double) elections,
                ImmutableMap.of(
                        "leaderless",
                        endedNanos.size() + (open ? 1.0 : 0.0),
                        "agreed",
                        (double) endedNanos.size(),
                        "elections",
                        (double) started,
                        "restarted",
                        (double) restarted));
    }

    /// The length of the periods that ended: `election.duration`, in seconds. The value is the longest.
    public Measurement duration() {
        LongSummaryStatistics nanos =
                endedNanos.stream().mapToLong(Long::longValue).summaryStatistics();
        return nanos.getCount() == 0
                ? Measurement.NONE
                : Measurement.of(
                        nanos.getCount(),
                        Numbers.inSeconds(nanos.getMax()),
                        ImmutableMap.of(
                                "min", Numbers.inSeconds(nanos.getMin()),
                                "mean", nanos.getAverage() / 1e9,
                                "max", Numbers.inSeconds(nanos.getMax())));
    }
}
