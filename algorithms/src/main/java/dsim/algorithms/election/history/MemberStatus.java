package dsim.algorithms.election.history;

import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import java.util.Optional;

/// The status of a member, as far as it and its host have reported.
///
/// @param up whether its node runs
/// @param paused whether its node is suspended
/// @param leader the leader that it accepts
public record MemberStatus(Address node, ProcessId self, boolean up, boolean paused, Optional<ProcessId> leader) {

    static MemberStatus joined(Address node, ProcessId self) {
        return new MemberStatus(node, self, true, false, Optional.empty());
    }

    MemberStatus down() {
        return new MemberStatus(node, self, false, false, Optional.empty());
    }

    MemberStatus paused(boolean now) {
        return new MemberStatus(node, self, up, now, leader);
    }

    MemberStatus accepting(Optional<ProcessId> newLeader) {
        return newLeader.equals(leader) ? this : new MemberStatus(node, self, up, paused, newLeader);
    }

    /// The node in sentences: its name and identity, such as `p3 (3)`.
    String name() {
        return node.host() + " (" + self + ")";
    }

    public boolean isLive() {
        return up && !paused;
    }

    public boolean leads() {
        return isLive() && leader.isPresent() && leader.get().equals(self);
    }
}
