package dsim.scenarios.run.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.Gremlins;
import dsim.sim.NodeClock;
import org.junit.jupiter.api.Test;

class NodeTableTest {

    private static final String GROUP =
            "{run: bully, count: 5, identity: {days: 0..366, su-id: 1..9999999}, clock: {offset: -50ms..50ms, drift: -20ppm..20ppm}}";

    private static Scenario scenario(String nodes) {
        return Gremlins.scenario("test", "seed: 9\nstop: {at: 1s}\nnodes: {" + nodes + "}\n");
    }

    @Test
    void drawsIdsIndependentOfOtherNodes() {
        Scenario alone = scenario("p: " + GROUP);
        Scenario behind = scenario("a: {run: gremlins, count: 3}, p: " + GROUP);
        Group group = alone.groups().get(0);
        NodeTable one = NodeTable.of(alone);
        NodeTable other = NodeTable.of(behind);

        for (Address node : group.addresses()) {
            assertEquals(one.identities().get(node), other.identities().get(node));
            assertEquals(one.clock(node, group.clock()), other.clock(node, group.clock()));
        }
    }

    @Test
    void drawsIdsForEachNode() {
        Scenario scenario = scenario("p: " + GROUP);
        Group group = scenario.groups().get(0);
        NodeTable roster = NodeTable.of(scenario);

        ImmutableSet<NodeClock> clocks = group.addresses().stream()
                .map(node -> roster.clock(node, group.clock()))
                .collect(ImmutableSet.toImmutableSet());

        assertEquals(5, clocks.size());
    }

    @Test
    void drawsDistinctIds() {
        Scenario scenario = scenario("p: {run: bully, count: 367, identity: 0..366}");

        NodeTable roster = NodeTable.of(scenario);

        assertEquals(367, ImmutableSet.copyOf(roster.identities().values()).size());
    }

    @Test
    void usesGivenIds() {
        Scenario scenario = scenario("p: {run: bully, count: 3, identity: [30, 10, {days: 20, su-id: 7}]}");
        ImmutableList<Address> nodes = scenario.groups().get(0).addresses();

        NodeTable roster = NodeTable.of(scenario);

        assertEquals(
                ImmutableList.of(new ProcessId(30, 0), new ProcessId(10, 0), new ProcessId(20, 7)),
                nodes.stream().map(roster.identities()::get).toList());
    }

    @Test
    void omitsIdsThatNoAlgorithmNeeds() {
        assertEquals(
                ImmutableMap.of(),
                NodeTable.of(scenario("p: {run: bully, count: 3}")).identities());
    }
}
