package dsim.algorithms.raft;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.raft.RaftMessage.Appended;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.check.Condition;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.Map;

/// The condition `has-quorum`: a majority has answered the leader within the last election timeout. A leader that is
/// cut off keeps its role, so `has-leader` cannot tell whether commands can still be committed.
final class LeaderQuorum implements Condition {

    /// Time passes even if nothing arrives, and the leader's timers show it.
    private static final ImmutableSet<Kind> KINDS =
            Sets.immutableEnumSet(Sets.union(STATE_CHANGES, ImmutableSet.of(Kind.DELIVER, Kind.TIMER)));

    private final CurrentLeader leader;
    private final Condition hasLeader;
    private final int nodes;
    private final long timeoutNanos;

    /// When the present leader last heard from each follower.
    private final Map<Address, Long> answeredAtNanos = new HashMap<>();

    private long nowNanos;

    LeaderQuorum(Deployment<Raft.Config> run, CurrentLeader leader) {
        this.leader = leader;
        this.hasLeader = leader.exists();
        this.nodes = run.nodes().size();
        this.timeoutNanos = run.groups().stream()
                .mapToLong(group -> group.config().electionTimeout().high().toNanos())
                .max()
                .orElseThrow();
    }

    @Override
    public void on(TraceEvent event) {
        nowNanos = event.timeNanos();
        if (event.subject() instanceof BecameLeader && event.node().equals(node())) {
            answeredAtNanos.clear();
        } else if (event.subject() instanceof Appended
                && event.kind() == Kind.DELIVER
                && event.node().equals(node())) {
            answeredAtNanos.put(event.peer(), nowNanos);
        }
    }

    @Override
    public void onEndOfRun(long endNanos) {
        nowNanos = endNanos;
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    /// The leader itself is part of its majority.
    @Override
    public boolean holds() {
        return hasLeader.holds() && 2 * (followers() + 1) > nodes;
    }

    private int followers() {
        int count = 0;
        for (long atNanos : answeredAtNanos.values()) {
            count += nowNanos - atNanos <= timeoutNanos ? 1 : 0;
        }
        return count;
    }

    @Override
    public Address node() {
        ImmutableList<Address> leaders = leader.holders();
        return leaders.isEmpty() ? TraceEvent.noNode() : leaders.getFirst();
    }

    @Override
    public ImmutableList<Address> involved() {
        return leader.holders();
    }

    @Override
    public String explanation() {
        return hasLeader.holds()
                ? node().host() + " leads, and hears from " + followers() + " of "
                        + Numbers.counted(nodes - 1, "other node")
                : hasLeader.explanation();
    }
}
