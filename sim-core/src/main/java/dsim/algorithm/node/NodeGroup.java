package dsim.algorithm.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// The data that the nodes of one group share.
///
/// @param nodes all nodes that run the file
/// @param indexes the position of each of these nodes
/// @param earliest how many nodes start at the earliest time
record NodeGroup(
        NodeClass type,
        GroupContext<? extends Record> context,
        ImmutableList<Address> nodes,
        ImmutableMap<Address, Integer> indexes,
        int earliest) {

    static NodeGroup of(NodeClass type, GroupContext<? extends Record> context) {
        ImmutableList<Address> nodes = context.allNodes();
        ImmutableMap.Builder<Address, Integer> indexes = ImmutableMap.builderWithExpectedSize(nodes.size());
        for (int i = 0; i < nodes.size(); i++) {
            indexes.put(nodes.get(i), i);
        }
        List<Duration> starts = ImmutableList.copyOf(context.starts());
        int earliest = starts.isEmpty() ? nodes.size() : Collections.frequency(starts, Collections.min(starts));
        return new NodeGroup(type, context, nodes, indexes.buildOrThrow(), earliest);
    }

    /// The position of a node; -1 for any other address.
    int indexOf(Address address) {
        int hint = address.index();
        if (hint >= 0 && hint < nodes.size() && nodes.get(hint).equals(address)) {
            return hint;
        }
        Integer index = indexes.get(address);
        return index == null ? -1 : index;
    }

    /// The address that a node has in a simulation, even if it runs on a real socket.
    Address simulated(Address address) {
        int index = indexOf(address);
        return index < 0 ? address : nodes.get(index).simulated();
    }

    String nameOf(Address address) {
        return simulated(address).name();
    }
}
