package dsim.scenarios.program.watch;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.actor.Address;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Infers which leader the followers mean by a name, if no rule gives the nodes' identities.
 *
 * <p>The name that followers use when a leader goes down is normally that leader's name. But followers can lag behind, and still mean an
 * earlier leader. So a name may also stand for a paused leader, or for the node that was the newest leader when a follower switched to the
 * name. It never stands for a node that was itself following the name when the leader went down.
 *
 * <p>These are guesses. If a name {@linkplain #rivalsFor fits a lost leader} as well as the present leader, agreement cannot be judged.
 */
final class LeaderNames {

    private final Map<String, Address> lostLeaders = new HashMap<>();
    private final SetMultimap<String, Address> possibleOwners = LinkedHashMultimap.create();
    private final SetMultimap<String, Address> followersAtLoss = LinkedHashMultimap.create();

    /** The new names to which followers have switched while no node led. In a ring, the winner may be the last to learn the result. */
    private final Set<String> ofNextLeader = new LinkedHashSet<>();

    /** For each name, the node that led alone when the name was first used, or that was the next to lead. */
    private final Map<String, Address> likelyOwners = new HashMap<>();

    private final SetMultimap<Address, String> everFollowed = LinkedHashMultimap.create();

    /** For each leader that has gone down or was paused, the names that were in use at that time. */
    private final SetMultimap<Address, String> namesAtLoss = LinkedHashMultimap.create();

    /** Notes that a follower has begun to use a name, while these other nodes lead, the newest last. */
    void onSwitch(Address follower, String name, List<Address> leaders) {
        everFollowed.put(follower, name);
        if (leaders.size() == 1) {
            likelyOwners.putIfAbsent(name, leaders.get(0));
        }
        if (!leaders.isEmpty()) {
            possibleOwners.put(name, Iterables.getLast(leaders));
        } else if (!lostLeaders.containsKey(name)) {
            ofNextLeader.add(name);
        }
    }

    void onLeading(Address node) {
        ofNextLeader.forEach(name -> possibleOwners.put(name, node));
        ofNextLeader.forEach(name -> likelyOwners.putIfAbsent(name, node));
        ofNextLeader.clear();
    }

    /** Notes that one of the leaders goes down or is paused. */
    void onHalt(Address leader, Iterable<String> namesInUse) {
        namesAtLoss.putAll(leader, namesInUse);
    }

    /** The lost leaders that a name may stand for instead of the present leader. A node has one name, and does not follow itself. */
    Stream<Address> rivalsFor(String name, Address leader) {
        boolean leaderHasOtherName = hasOtherName(leader, name);
        return namesAtLoss.keySet().stream()
                .filter(lost -> !lost.equals(leader))
                .filter(lost -> Objects.equals(lost, likelyOwners.get(name)) || !hasOtherName(lost, name))
                .filter(lost -> leaderHasOtherName
                        || namesAtLoss.containsEntry(lost, name) && !everFollowed.containsEntry(lost, name));
    }

    private boolean hasOtherName(Address node, String name) {
        return likelyOwners.entrySet().stream()
                .anyMatch(owner ->
                        owner.getValue().equals(node) && !owner.getKey().equals(name));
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
