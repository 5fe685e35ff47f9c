package dsim.scenarios.live.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.codec.Transport;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.setup.NodeTable;
import java.time.Duration;
import java.util.Map;

/// A node of a live run and its actor.
///
/// @param name the name of the node
/// @param after the delay of its start
public record PlannedNode(String name, ActorFactory<?, ?> actor, Transport<?> transport, Duration after) {

    /// All nodes, in the order of the scenario.
    ///
    /// @param scenario compiled with real addresses
    /// @param known the real addresses of nodes by their simulated ones
    public static ImmutableList<PlannedNode> of(Scenario scenario, ImmutableMap<Address, Address> known) {
        NodeTable nodes = NodeTable.of(scenario);
        ImmutableMap.Builder<Address, Object> identities = ImmutableMap.builder();
        nodes.identities().forEach((node, identity) -> identities.put(real(node, known), identity));
        ImmutableList.Builder<PlannedNode> drivers = ImmutableList.builder();
        for (Group group : scenario.groups()) {
            ImmutableMap<String, ImmutableList<Address>> groups = nodes.groupsLike(group).entrySet().stream()
                    .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, each -> real(each.getValue(), known)));
            ActorFactory<?, ?> actor = group.program().actor(scenario, group.name(), groups, identities.buildOrThrow());
            Transport<?> transport = group.program().transport();
            ImmutableList<Address> addresses = group.addresses();
            int[] places = group.places();
            for (int i = 0; i < places.length; i++) {
                drivers.add(new PlannedNode(
                        addresses.get(i).host(), actor, transport, group.start().of(places[i])));
            }
        }
        return drivers.build();
    }

    private static ImmutableList<Address> real(ImmutableList<Address> nodes, ImmutableMap<Address, Address> known) {
        return nodes.stream()
                .map(node -> real(node, known).withSimulated(node))
                .collect(ImmutableList.toImmutableList());
    }

    private static Address real(Address node, ImmutableMap<Address, Address> known) {
        return known.getOrDefault(node, node);
    }
}
