package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Context;
import dsim.algorithms.election.protocol.KnownLeader;
import dsim.algorithms.election.protocol.PendingTimer;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdBully.Timer;
import java.util.Optional;
import java.util.function.Consumer;

/// Finds out whether the leader of a [GcdBully] is alive. In the handout, one unanswered PROBE decides that. Other
/// people's programs need three allowances:
///
/// - A leader that is announced again though it does not answer probes is taken for a program without them. It is
///   checked by an ELECTION after {@value #MAX_UNANSWERED_PROBES} probes.
/// - If a member below the leader announces itself, the leader is asked first, by an ELECTION, so that it announces
///   itself again.
/// - A leader probes the higher members, because they may return without an announcement.
final class LeaderWatch {
    private static final int MAX_UNANSWERED_PROBES = 10;

    /// The steps of the member if it finds another leader, if a higher member has returned, or if its leader has
    /// failed.
    record Reactions(Consumer<ProcessId> follow, Runnable elect, Runnable rejoin) {}

    private final GcdBullyConfig config;
    private final Context<GroupMessage, Timer> context;
    private final PendingTimer<Timer> timer;
    private final KnownMembers members;
    private final KnownLeader leader;
    private final PeerConnections peers;
    private final SignsOfLife signs;
    private final Reactions member;

    /// Probes that the leader has not answered since it was last known to be alive.
    private int unansweredProbes;

    /// The lower member that has announced itself while the leader is checked. That ends in following one of them.
    private Optional<ProcessId> challenger = Optional.empty();

    LeaderWatch(
            GcdBullyConfig config,
            Context<GroupMessage, Timer> context,
            PendingTimer<Timer> timer,
            KnownMembers members,
            KnownLeader leader,
            PeerConnections peers,
            SignsOfLife signs,
            Reactions member) {
        this.config = config;
        this.context = context;
        this.timer = timer;
        this.members = members;
        this.leader = leader;
        this.peers = peers;
        this.signs = signs;
        this.member = member;
    }

    /// Waits for the next probe, if there is a member to probe.
    void rest() {
        timer.cancel();
        if (!probed().isEmpty()) {
            config.probeAfter()
                    .ifPresent(pause ->
                            timer.set(Timer.NEXT_PROBE, context.random("probe").between(pause.low(), pause.high())));
        }
    }

    /// A follower probes its leader. A leader probes the higher members, which were dead when it began to lead.
    void probe() {
        if (unansweredProbes > 0) {
            stopAsking();
        }
        probed().forEach(isCheckedByElection() ? peers::sendElection : peers::sendProbe);
        timer.set(Timer.PROBE_TIMEOUT, config.answerWithin());
    }

    private ImmutableList<ProcessId> probed() {
        return leader.isSelf()
                ? members.above()
                : leader.id().map(ImmutableList::of).orElse(ImmutableList.of());
    }

    private boolean isCheckedByElection() {
        return challenger.isPresent() || unansweredProbes >= MAX_UNANSWERED_PROBES;
    }

    /// Whether the leader is being asked because a member below it has announced itself.
    boolean isChallenged() {
        return challenger.isPresent();
    }

    /// A member below the leader may announce itself because it could not reach the leader, or because that has failed.
    void onHigherLeader(ProcessId announced) {
        Optional<ProcessId> current =
                leader.id().filter(id -> members.order().isAbove(id, announced) && members.contains(id));
        if (current.isPresent()) {
            stopAsking();
            challenger = Optional.of(announced);
            peers.sendElection(current.get());
            timer.set(Timer.PROBE_TIMEOUT, config.answerWithin());
        } else {
            member.follow().accept(announced);
        }
    }

    /// Begins afresh with a leader that is known to be alive.
    void onLeaderAlive() {
        stopAsking();
        unansweredProbes = 0;
    }

    /// Answers to earlier requests do not matter any more.
    void stopAsking() {
        peers.cancelRequests();
        challenger = Optional.empty();
    }

    void onOk() {
        if (timer.isFor(Timer.PROBE_TIMEOUT) && isCheckedByElection()) {
            onLeaderAlive();
            rest();
        }
    }

    void onProbeAnswer(ProcessId peer) {
        signs.onProbeAnswered(peer);
        if (timer.isFor(Timer.NEXT_PROBE) && isAboveLeader(peer)) {
            member.follow().accept(peer);
        } else if (timer.isFor(Timer.PROBE_TIMEOUT)) {
            stopAsking();
            if (leader.isSelf()) {
                member.elect().run();
            } else {
                rest();
            }
        }
    }

    /// Handles a connection that has ended without an answer. A peer that closed it in good order may still answer on
    /// another connection.
    void onNoAnswer(ProcessId peer, boolean isClosed) {
        if (leader.isSelf()) {
            if (!peers.hasRequests()) {
                rest();
            }
        } else if (!isClosed) {
            onLeaderFailure();
        } else if (isCheckedByElection()) {
            peers.retryElection(peer);
        } else {
            onNoProbeAnswer();
        }
    }

    /// The first silence of a leader counts as its failure. If it is announced again, it has no probes.
    void onNoProbeAnswer() {
        if (leader.isSelf()) {
            stopAsking();
            rest();
        } else if (isCheckedByElection()
                || leader.id().filter(signs::markSilent).isPresent()) {
            onLeaderFailure();
        } else {
            unansweredProbes++;
            stopAsking();
            // An announcement without a name may have come from a higher member that has returned.
            signs.missing().filter(this::isAboveLeader).forEach(peers::sendProbe);
            rest();
        }
    }

    private void onLeaderFailure() {
        signs.onLeaderFailed();
        if (challenger.isPresent()) {
            member.follow().accept(challenger.get());
        } else {
            stopAsking();
            member.rejoin().run();
        }
    }

    private boolean isAboveLeader(ProcessId peer) {
        return leader.id().filter(id -> members.order().isAbove(peer, id)).isPresent();
    }
}
