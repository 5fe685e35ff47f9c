package dsim.scenarios.program.watch;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.actor.Address;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Infers which leader the followers mean by a name, if no rule gives the nodes' identities.
 *
 * <p>The name that followers use when a leader goes down is normally that leader's name. But followers can lag behind, and still mean an
 * earlier leader. So a name may also stand for a paused leader, or for the node that was the newest leader when a follower switched to the
 * name. It never stands for a node that was itself following the name when the leader went down.
 */
final class LeaderNames {

    private final Map<String, Address> lostLeaders = new HashMap<>();
    private final SetMultimap<String, Address> possibleOwners = LinkedHashMultimap.create();
    private final SetMultimap<String, Address> followersAtLoss = LinkedHashMultimap.create();

    /** The new names to which followers have switched while no node led. In a ring, the winner may be the last to learn the result. */
    private final Set<String> ofNextLeader = new LinkedHashSet<>();

    /** Notes that a follower has begun to use a name. */
    void onSwitch(String name, Optional<Address> newestLeader) {
        if (newestLeader.isPresent()) {
            possibleOwners.put(name, newestLeader.get());
        } else if (!lostLeaders.containsKey(name)) {
            ofNextLeader.add(name);
        }
    }

    void onLeading(Address node) {
        ofNextLeader.forEach(name -> possibleOwners.put(name, node));
        ofNextLeader.clear();
    }

    /** Notes that the only leader has gone down while its followers used a name. */
    void onLost(String name, Address leader, Iterable<Address> pausedLeaders, Iterable<Address> followers) {
        possibleOwners.putAll(name, pausedLeaders);
        followersAtLoss.putAll(name, followers);
        lostLeaders.putIfAbsent(name, leader);
    }

    /** The leader that went down under a name. */
    Optional<Address> lostLeader(String name) {
        return Optional.ofNullable(lostLeaders.get(name));
    }

    boolean mayMean(String name, Address node) {
        return lostLeader(name).equals(Optional.of(node))
                || possibleOwners.containsEntry(name, node) && !followersAtLoss.containsEntry(name, node);
    }
}
