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
 * earlier leader. So a name may also stand for any node that led when a follower switched to that name.
 */
final class LeaderNames {

    private final Map<String, Address> lostLeaders = new HashMap<>();
    private final SetMultimap<String, Address> leadersAtSwitch = LinkedHashMultimap.create();

    /** The new names to which followers have switched while no node led. In a ring, the winner may be the last to learn the result. */
    private final Set<String> ofNextLeader = new LinkedHashSet<>();

    /** Notes that a follower has begun to use a name. */
    void onSwitch(String name, Optional<Address> newestLeader) {
        if (newestLeader.isPresent()) {
            leadersAtSwitch.put(name, newestLeader.get());
        } else if (!lostLeaders.containsKey(name)) {
            ofNextLeader.add(name);
        }
    }

    void onLeading(Address node) {
        ofNextLeader.forEach(name -> leadersAtSwitch.put(name, node));
        ofNextLeader.clear();
    }

    /** Notes that the only leader has gone down while its followers used a name. */
    void onLost(String name, Address leader) {
        lostLeaders.putIfAbsent(name, leader);
    }

    /** The leader that went down under a name. */
    Optional<Address> lostLeader(String name) {
        return Optional.ofNullable(lostLeaders.get(name));
    }

    boolean mayMean(String name, Address node) {
        return node.equals(lostLeaders.get(name)) || leadersAtSwitch.containsEntry(name, node);
    }
}
