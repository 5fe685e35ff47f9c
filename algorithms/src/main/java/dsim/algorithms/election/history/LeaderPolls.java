package dsim.algorithms.election.history;

import dsim.actor.Address;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;

/// Tells a poll such as `GET_COORDINATOR` from an announcement over HTTP, which has the same name. A poll goes from a
/// follower to the leader that it already knows.
final class LeaderPolls {

    private final BiPredicate<Address, Address> follows;

    /// For each node, the sender of the last announcement without `GET_` in its name.
    private final Map<Address, Address> announcers = new HashMap<>();

    /// The nodes that were told their leader by a `GET_` type. In a ring, they pass it on, and finally to the leader.
    private final Set<Address> toldByGet = new HashSet<>();

    /// Observes a run from its start.
    ///
    /// @param follows whether the first node has said that the second node is its leader
    LeaderPolls(BiPredicate<Address, Address> follows) {
        this.follows = follows;
    }

    /// Whether a message is a poll. Call this once for each message that is named like an announcement, in order.
    boolean isPoll(Address from, Address to, String type) {
        if (!ElectionVerbs.mayBePoll(type)) {
            announcers.put(to, from);
            return false;
        }
        boolean mayPassOn = announcers.isEmpty() && toldByGet.contains(from);
        if (Objects.equals(to, announcers.get(from)) || (!mayPassOn && follows.test(from, to))) {
            return true;
        }
        toldByGet.add(to);
        return false;
    }
}
