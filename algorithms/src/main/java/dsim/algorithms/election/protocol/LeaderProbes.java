package dsim.algorithms.election.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import java.time.Duration;
import java.util.Optional;

/// The probes by which a node watches its leader between elections. A follower probes its leader, and only a leader
/// answers. A leader probes the nodes above it, so that two leaders find each other after a partition.
///
/// @param <M> the messages of the algorithm
/// @param <T> its timers
public final class LeaderProbes<M, T> {

    /// The messages, timers and times that an algorithm uses for probes.
    public record Protocol<M, T>(
            M probe, M answer, T nextProbe, T timeout, Optional<Duration> probeEvery, Duration answerWithin) {}

    private final Protocol<M, T> protocol;
    private final Electorate electorate;
    private final HostContext<M, T> context;
    private final KnownLeader leader;
    private final PendingTimer<T> timer;
    private final Runnable elect;

    /// Whether the latest probes went to all nodes, and no leader has answered yet.
    private boolean isLookingForLeader;

    /// The leader that every new process assumes, if there is one.
    private Optional<ProcessId> assumed = Optional.empty();

    /// The probes of one node.
    ///
    /// @param timer shared with the election, which ends the probes by setting it
    /// @param elect starts an election
    public LeaderProbes(
            Protocol<M, T> protocol,
            Electorate electorate,
            Context<M, T> context,
            KnownLeader leader,
            PendingTimer<T> timer,
            Runnable elect) {
        this.protocol = protocol;
        this.electorate = electorate;
        this.context = HostContext.of(context);
        this.leader = leader;
        this.timer = timer;
        this.elect = elect;
    }

    /// Waits for the next probe, if there is a node to probe.
    public void schedule() {
        timer.cancel();
        if (protocol.probeEvery().isPresent() && !probed().isEmpty()) {
            timer.set(protocol.nextProbe(), protocol.probeEvery().get());
        }
    }

    /// Lets a node that starts without an election ask whether other processes have a leader already. If nobody
    /// answers, nothing follows, so a group that starts for the first time sends the same election messages as in the
    /// simulator.
    public void lookForLeader() {
        if (context.hasOtherProcesses()) {
            assumed = leader.id();
            askForLeader();
        }
    }

    /// Probes all other nodes, of which only a leader answers.
    public void askForLeader() {
        isLookingForLeader = true;
        electorate
                .others(electorate.idAt(context.self()))
                .forEach(member -> context.send(member.address(), protocol.probe()));
    }

    private void onLeaderFound(ProcessId found) {
        isLookingForLeader = false;
        if (electorate.order().isAbove(found, electorate.idAt(context.self()))) {
            leader.accept(found);
            schedule();
        } else {
            elect.run();
        }
    }

    public void send() {
        isLookingForLeader = false;
        for (Member member : probed()) {
            context.send(member.address(), protocol.probe());
        }
        timer.set(protocol.timeout(), protocol.answerWithin());
    }

    public void onProbe(Address from) {
        if (leader.isSelf() || hasForgottenThatItLeads(from)) {
            context.send(from, protocol.answer());
        }
    }

    /// A leader probes its follower only from a new process, which looks for a leader. An answer from below makes it
    /// hold an election.
    private boolean hasForgottenThatItLeads(Address prober) {
        return context.adaptsToOtherProcesses()
                && !leader.id().equals(assumed)
                && probed().stream().anyMatch(member -> member.address().equals(prober));
    }

    /// Handles the answer to a probe, also after [#lookForLeader]. From the answer to a regular probe, a follower
    /// learns that its leader is alive, and a leader learns of a higher node.
    public void onAnswer(Address from) {
        if (isLookingForLeader) {
            onLeaderFound(electorate.idAt(from));
        } else if (timer.isFor(protocol.timeout())) {
            if (leader.isSelf()) {
                elect.run();
            } else {
                schedule();
            }
        }
    }

    /// Handles an unanswered probe. A follower learns that its leader has failed, and a leader learns that it has no
    /// rival.
    public void onTimeout() {
        if (leader.isSelf()) {
            schedule();
        } else {
            leader.lose();
            elect.run();
        }
    }

    /// A disconnected leader will not answer.
    public void onDisconnect(Address peer) {
        if (timer.isFor(protocol.timeout())
                && !leader.isSelf()
                && probed().stream().anyMatch(member -> member.address().equals(peer))) {
            onTimeout();
        }
    }

    private ImmutableList<Member> probed() {
        return leader.isSelf()
                ? electorate.above(leader.id().orElseThrow())
                : leader.id().flatMap(electorate::of).map(ImmutableList::of).orElse(ImmutableList.of());
    }
}
