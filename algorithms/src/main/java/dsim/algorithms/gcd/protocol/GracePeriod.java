package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableSet;
import dsim.algorithms.election.protocol.KnownLeader;
import dsim.algorithms.election.protocol.PendingTimer;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdBully.Timer;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;

/// The time after an election in which late messages still belong to that election. It limits the pace at which
/// programs that disagree about the order of the members contend.
final class GracePeriod {
    private final GcdBullyConfig config;
    private final PendingTimer<Timer> timer;
    private final KnownMembers members;
    private final KnownLeader leader;

    /// The members that were known when this member last announced itself.
    private ImmutableSet<ProcessId> informed = ImmutableSet.of();

    private boolean isContested;

    GracePeriod(GcdBullyConfig config, PendingTimer<Timer> timer, KnownMembers members, KnownLeader leader) {
        this.config = config;
        this.timer = timer;
        this.members = members;
        this.leader = leader;
    }

    void begin() {
        if (leader.isSelf()) {
            informed = ImmutableSet.copyOf(members.others().keySet());
        }
        timer.set(Timer.GRACE_PERIOD, config.answerWithin());
    }

    boolean isRunning() {
        return timer.isFor(Timer.GRACE_PERIOD);
    }

    /// Whether an ELECTION belongs to the election that has just ended, so that it needs no new election.
    boolean covers(Election election) {
        return isRunning() && !hasLatecomer(election);
    }

    /// A member that has joined since this one announced itself would never get the announcement.
    private boolean hasLatecomer(Election election) {
        return config.informLatecomers()
                && leader.isSelf()
                && (members.isUnknown(election.from())
                        || !informed.containsAll(members.others().keySet()));
    }

    /// Notes that a lower member has announced itself. The election that answers it waits until the period ends.
    void contest() {
        isContested = true;
    }

    boolean isContested() {
        return isContested;
    }

    void onElectionStarted() {
        isContested = false;
    }
}
