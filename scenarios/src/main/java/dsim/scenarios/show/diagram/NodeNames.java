package dsim.scenarios.show.diagram;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Multiset;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The nodes of a diagram. In a live run, another program calls from a new port for each request. Its addresses are one
/// node if the algorithm can name them, and the other callers of a machine share one node.
final class NodeNames {

    /// The names of all nodes, beginning with the nodes of the scenario.
    final ImmutableList<String> all;

    private final Map<String, String> aliases;
    private final Map<String, Integer> positions = new HashMap<>();

    /// The position in [#all] of each recorded node.
    private final int[] places;

    NodeNames(SpaceTimeRecorder recorded, Scenario scenario) {
        Set<String> names = new LinkedHashSet<>();
        scenario.groups().forEach(group -> group.addresses().forEach(node -> names.add(node.host())));
        this.aliases = new HashMap<>(recorded.appearances.names);
        if (recorded.isLive) {
            nameCallers(recorded, names);
        }
        recorded.places.forEach(place -> names.add(of(place)));
        this.all = ImmutableList.copyOf(names);
        all.forEach(name -> positions.put(name, positions.size()));
        this.places = recorded.places.stream().mapToInt(this::position).toArray();
    }

    /// A caller has sent a single message, before it was sent any.
    private void nameCallers(SpaceTimeRecorder recorded, Set<String> ownNodes) {
        Multiset<Integer> sent = HashMultiset.create();
        Set<Integer> listeners = new HashSet<>();
        for (RecordedEvent event : recorded.events) {
            if (event.kind == Kind.SEND) {
                sent.add(event.node);
                if (!sent.contains(event.peer)) {
                    listeners.add(event.peer);
                }
            }
        }
        Map<String, String> machines = new HashMap<>();
        List<String> addresses = recorded.places;
        for (int place = 0; place < addresses.size(); place++) {
            String address = addresses.get(place);
            boolean isUnknown = !ownNodes.contains(address) && !aliases.containsKey(address) && address.contains(":");
            if (isUnknown && sent.count(place) <= 1 && !listeners.contains(place)) {
                machines.put(address, address.substring(0, address.lastIndexOf(':')));
            }
        }
        Multiset<String> callers = HashMultiset.create(machines.values());
        machines.forEach((address, machine) -> {
            if (callers.count(machine) > 1) {
                aliases.put(address, "unnamed callers at " + machine);
            }
        });
    }

    /// The names of other programs, in the order of their addresses.
    ImmutableSortedMap<String, String> aliases() {
        return ImmutableSortedMap.copyOf(aliases);
    }

    /// The name under which a node or an address is shown.
    String of(String address) {
        return aliases.getOrDefault(address, address);
    }

    /// The position of a node or an address; -1 if it is not in the diagram.
    int position(String address) {
        return positions.getOrDefault(of(address), -1);
    }

    /// The position of a node of a [RecordedEvent].
    int position(int recordedNode) {
        return places[recordedNode];
    }
}
