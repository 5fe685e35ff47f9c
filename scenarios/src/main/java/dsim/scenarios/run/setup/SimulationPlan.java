package dsim.scenarios.run.setup;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.codec.Transport;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.sim.Limits;
import dsim.sim.Simulation;
import dsim.sim.socket.HostPlan;
import java.time.Duration;

/// Translates the network, nodes, faults and requests of a scenario into a [Simulation.Builder].
public final class SimulationPlan {

    private SimulationPlan() {}

    /// Returns a builder without sinks. The scenario's random faults and requests must have been drawn.
    public static Simulation.Builder of(Scenario scenario) {
        NodeTable table = NodeTable.of(scenario);
        Simulation.Builder plan = Simulation.with(scenario.seed())
                .network(table.network()::build)
                .faults(scenario.faults())
                .limits(limits(scenario))
                .ties(scenario.ties())
                .tcp(scenario.network().tcp())
                .encoding(scenario.network().bytes());
        scenario.network().tcpTimeout().ifPresent(plan::tcpTimeout);
        ImmutableMap<Address, HostPlan> hosts = HostPlans.of(scenario);
        hosts.forEach(plan::host);
        for (Group group : scenario.groups()) {
            addNodes(plan, scenario, table, hosts, group, group.program());
        }
        for (PlannedAction action : scenario.workload()) {
            action.nodes().forEach(node -> plan.action(action.at(), node, action.message()));
        }
        return plan;
    }

    /// As in a live run, a transport may allow larger messages than usual.
    private static Limits limits(Scenario scenario) {
        Limits usual = Limits.DEFAULT;
        int frameBytes = scenario.groups().stream()
                .mapToInt(group -> group.program().transport().frameLimit())
                .reduce(usual.frameBytes(), Math::max);
        return new Limits(scenario.stop().maxEvents(), usual.eventsPerInstant(), usual.pending(), frameBytes);
    }

    private static <M, T> void addNodes(
            Simulation.Builder plan,
            Scenario scenario,
            NodeTable table,
            ImmutableMap<Address, HostPlan> hosts,
            Group group,
            ConfiguredAlgorithm<?, M, T> program) {
        ActorFactory<M, T> actors = HostPlans.actor(scenario, program, group, table, hosts);
        Transport<M> transport = program.transport();
        ImmutableList<Address> nodes = table.of(group);
        int[] places = group.places();
        for (int i = 0; i < nodes.size(); i++) {
            Address node = nodes.get(i);
            Duration start = group.start().of(places[i]);
            plan.node(node, actors, transport, table.clock(node, group.clock()), start);
            program.storage().ifPresent(storage -> plan.storage(node, storage));
        }
    }
}
