package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.actor.Address;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Infers which leader the followers mean by a name that is no node's number, such as a birthday, if no rule gives the
/// nodes' identities.
///
/// The name that followers use when a leader goes down is normally that leader's name. But followers can lag behind,
/// and still mean an earlier leader. So a name may also stand for a paused leader, or for the node that was the newest
/// leader when a follower switched to the name. It never stands for a node that was itself following the name when the
/// leader went down.
///
/// These are guesses. If a name [fits a lost leader][#rivalsFor] as well as the present leader, agreement cannot be
/// judged.
final class LeaderNames {

    private final Map<String, Address> lostLeaders = new HashMap<>();
    private final SetMultimap<String, Address> possibleOwners = LinkedHashMultimap.create();
    private final SetMultimap<String, Address> followersAtLoss = LinkedHashMultimap.create();

    /// For each name, the nodes that had led by the time that a leader went down under the name.
    private final SetMultimap<String, Address> earlierLeaders = LinkedHashMultimap.create();

    /// The new names to which followers have switched while no node led. In a ring, the winner may be the last to learn
    /// the result.
    private final Set<String> ofNextLeader = new LinkedHashSet<>();

    /// For each node and name, the nanoseconds for which followers have used the name while the node led alone.
    private final Map<Address, Map<String, Long>> timeOfUse = new LinkedHashMap<>();

    /// The value of [#timeOfUse] when a leader was last lost. Since then, followers may have meant the lost leader.
    private final Map<Address, Map<String, Long>> timeOfUseAtLoss = new HashMap<>();

    /// The names that each node has followed while another node led.
    private final SetMultimap<Address, String> everFollowed = LinkedHashMultimap.create();

    /// For each leader that has gone down or was paused, the names that were in use at that time.
    private final SetMultimap<Address, String> namesAtLoss = LinkedHashMultimap.create();

    /// Whether a name may belong to a node that is down. It may if the node was never seen leading under a name of its
    /// own.
    boolean mayBelongTo(String name, Address down) {
        return !everFollowed.containsEntry(down, name)
                && namesAtLoss.get(down).stream().filter(Leaders::isName).allMatch(everFollowed.get(down)::contains)
                && otherName(down, name).isEmpty();
    }

    /// Notes that a follower has begun to use a name, while these other nodes lead, the newest last.
    void onSwitch(String name, List<Address> leaders) {
        if (!leaders.isEmpty()) {
            possibleOwners.put(name, leaders.getLast());
        } else if (!lostLeaders.containsKey(name)) {
            ofNextLeader.add(name);
        }
    }

    /// Notes the name that each follower has used for some time, while these nodes led.
    void onUse(Map<Address, String> names, Set<Address> leaders, long nanos) {
        if (!leaders.isEmpty()) {
            names.forEach(everFollowed::put);
        }
        if (leaders.size() == 1 && nanos > 0) {
            Map<String, Long> times =
                    timeOfUse.computeIfAbsent(Iterables.getOnlyElement(leaders), _ -> new LinkedHashMap<>());
            names.values().stream().distinct().forEach(name -> times.merge(name, nanos, Long::sum));
        }
    }

    void onLeading(Address node) {
        ofNextLeader.forEach(name -> possibleOwners.put(name, node));
        ofNextLeader.clear();
    }

    /// Notes that one of the leaders goes down or is paused.
    void onHalt(Address leader, Iterable<String> namesInUse) {
        namesAtLoss.putAll(leader, namesInUse);
        timeOfUse.forEach((node, times) -> timeOfUseAtLoss.put(node, new LinkedHashMap<>(times)));
    }

    /// The lost leaders that a name may stand for instead of the present leader. A node has one name, and does not
    /// follow itself.
    Stream<Address> rivalsFor(String name, Address leader) {
        Optional<String> ofLeader = otherName(leader, name);
        return namesAtLoss.keySet().stream()
                .filter(lost -> !lost.equals(leader))
                .filter(lost ->
                        otherName(lost, name).isEmpty() || otherName(lost, name).equals(ofLeader))
                .filter(lost -> ofLeader.isPresent()
                        || (namesAtLoss.containsEntry(lost, name) && !everFollowed.containsEntry(lost, name)));
    }

    /// The likely name of a node, unless it is the given name. The longest use decides, because followers often switch
    /// a moment before or after the leaders do.
    private Optional<String> otherName(Address node, String name) {
        return timeOfUseAtLoss.getOrDefault(node, ImmutableMap.of()).entrySet().stream()
                .filter(use -> !everFollowed.containsEntry(node, use.getKey()))
                .max(Comparator.comparingLong(Map.Entry::getValue))
                .map(Map.Entry::getKey)
                .filter(likely -> !likely.equals(name));
    }

    /// Notes that the only leader has gone down while its followers used a name.
    void onLost(
            String name,
            Address leader,
            Iterable<Address> pausedLeaders,
            Iterable<Address> followers,
            Set<Address> haveLed) {
        possibleOwners.put(name, leader);
        possibleOwners.putAll(name, pausedLeaders);
        followersAtLoss.putAll(name, followers);
        earlierLeaders.putAll(name, haveLed);
        lostLeaders.putIfAbsent(name, leader);
    }

    /// The leader that went down under a name.
    Optional<Address> lostLeader(String name) {
        return Optional.ofNullable(lostLeaders.get(name));
    }

    /// Whether lagging followers may still have meant this node when another leader went down under a name.
    boolean mayStemFromEarlierTerm(String name, Address node) {
        return earlierLeaders.containsEntry(name, node)
                && !everFollowed.containsEntry(node, name)
                && otherName(node, name).isEmpty();
    }

    boolean mayMean(String name, Address node) {
        return lostLeader(name).equals(Optional.of(node))
                || (possibleOwners.containsEntry(name, node) && !followersAtLoss.containsEntry(name, node));
    }
}
