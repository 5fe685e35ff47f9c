package dsim.sim;

import dsim.actor.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A map for each node, with a value for some of its peers. A map is created at its first use.
final class PeerMaps<V> {

    private final List<@Nullable Map<Address, V>> byNode = new ArrayList<>();

    /// The map of a node, in the order of insertion.
    Map<Address, V> of(SimNode node) {
        while (byNode.size() <= node.index) {
            byNode.add(null);
        }
        Map<Address, V> map = byNode.get(node.index);
        if (map == null) {
            map = new LinkedHashMap<>();
            byNode.set(node.index, map);
        }
        return map;
    }

    void remove(SimNode node) {
        if (node.index < byNode.size()) {
            byNode.set(node.index, null);
        }
    }
}
