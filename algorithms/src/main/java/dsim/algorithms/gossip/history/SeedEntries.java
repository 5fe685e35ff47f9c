package dsim.algorithms.gossip.history;

import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The peers that each seed of this run lists. A seed begins with an empty list when it restarts.
public final class SeedEntries implements StateSink {
    private final Map<Address, Map<Address, PeerId>> lists = new HashMap<>();
    private final Set<Address> down = new HashSet<>();

    /// The seeds that have listed a peer since their last crash.
    private final Set<Address> active = new HashSet<>();

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        if (event.subject() instanceof Registered registered) {
            listOf(node).put(registered.peer().address(), registered.peer());
        } else if (event.subject() instanceof Removed removed) {
            listOf(node).remove(removed.peer().address());
        } else if (event.kind() == TraceEvent.Kind.CRASH && lists.containsKey(node)) {
            down.add(node);
            active.remove(node);
        } else if (event.kind() == TraceEvent.Kind.START && down.remove(node)) {
            lists.put(node, new HashMap<>());
        }
    }

    private Map<Address, PeerId> listOf(Address seed) {
        active.add(seed);
        return lists.computeIfAbsent(seed, _ -> new HashMap<>());
    }

    /// The list of each seed. For a seed that is down, this is its last list.
    public Map<Address, Map<Address, PeerId>> all() {
        return lists;
    }

    /// The lists of the running seeds at which a peer has registered.
    public Map<Address, Map<Address, PeerId>> ofRunningSeeds() {
        return Maps.filterKeys(lists, active::contains);
    }

    int crashedSeeds() {
        return down.size();
    }
}
