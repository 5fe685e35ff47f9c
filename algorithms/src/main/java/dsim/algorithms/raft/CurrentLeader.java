package dsim.algorithms.raft;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.algorithms.raft.RaftObservation.SteppedDown;
import dsim.check.Condition;
import dsim.check.Measurement;
import dsim.check.RoleTracker;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The leader of the highest term. A leader of an earlier term is deposed, whether it knows that or not (section 5.1).
final class CurrentLeader implements RoleTracker, StateSink {

    /// Several only if election safety is violated.
    private final Set<Address> leaders = new LinkedHashSet<>();

    private final Set<Address> paused = new HashSet<>();
    private long term;
    private long nowNanos;
    private long leaderlessNanos;
    private long periodNanos;
    private long longestNanos;

    @Override
    public void on(TraceEvent event) {
        advance(event.timeNanos());
        if (event.subject() instanceof BecameLeader elected && (leaders.isEmpty() || elected.term() >= term)) {
            if (elected.term() > term) {
                leaders.clear();
            }
            term = elected.term();
            leaders.add(event.node());
        } else if (event.subject() instanceof SteppedDown || event.kind() == TraceEvent.Kind.CRASH) {
            leaders.remove(event.node());
            paused.remove(event.node());
        } else if (event.kind() == TraceEvent.Kind.PAUSE) {
            paused.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.RESUME) {
            paused.remove(event.node());
        }
    }

    @Override
    public void onEndOfRun(long endNanos) {
        advance(endNanos);
    }

    private void advance(long nanos) {
        if (isLeaderless()) {
            leaderlessNanos += nanos - nowNanos;
            periodNanos += nanos - nowNanos;
            longestNanos = Math.max(longestNanos, periodNanos);
        } else {
            periodNanos = 0;
        }
        nowNanos = nanos;
    }

    private boolean isLeaderless() {
        return paused.containsAll(leaders);
    }

    @Override
    public ImmutableList<Address> holders() {
        return ImmutableList.copyOf(leaders);
    }

    /// `has-leader`.
    Condition exists() {
        return Condition.reading(
                        this,
                        _ -> leaders.size() == 1 && !isLeaderless(),
                        CurrentLeader::explanation,
                        _ -> Optional.empty())
                .involving(this::holders)
                .judging("leader", leaders::size);
    }

    private String explanation() {
        return isLeaderless()
                ? "no running node leads the highest term"
                : "leading term " + term + ": "
                        + leaders.stream().map(Address::host).collect(Collectors.joining(", "));
    }

    /// `raft.leaderless`, in seconds.
    Measurement leaderless() {
        return Measurement.of(
                1, Numbers.inSeconds(leaderlessNanos), ImmutableMap.of("longest", Numbers.inSeconds(longestNanos)));
    }
}
