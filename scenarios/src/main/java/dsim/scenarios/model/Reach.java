package dsim.scenarios.model;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;

/// How programs reach the nodes of a group, besides by their names.
///
/// @param hosts the host names and IPv4 addresses of each node
/// @param ports where each actor listens, if the scenario says so
/// @param hasPartners whether the scenario connects the group with programs in another way
public record Reach(
        ImmutableListMultimap<Address, String> hosts, ImmutableMap<Address, Integer> ports, boolean hasPartners) {

    /// Nodes are reached by their names, and on the default port of their algorithm.
    public static final Reach DEFAULT = new Reach(ImmutableListMultimap.of(), ImmutableMap.of(), false);
}
