package dsim.scenarios.run.setup;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.node.Behaviour;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Reach;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramSettings;
import dsim.sim.socket.HostPlan;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/// Assigns ports and addresses to the nodes of a scenario with programs.
final class HostPlans {

    /// Ports for actors without a usual one: above the ephemeral ports, and derived from the node's name.
    private static final int FIRST_SPARE = 61000;

    private static final int SPARE = 65536 - FIRST_SPARE;

    private record Port(ImmutableList<String> machine, int number) {}

    private HostPlans() {}

    /// The plan of each node; none if the scenario has no programs.
    static ImmutableMap<Address, HostPlan> of(Scenario scenario) {
        if (!scenario.hasPrograms()) {
            return ImmutableMap.of();
        }
        Set<Port> taken = new HashSet<>();
        for (Group group : scenario.groups()) {
            group.reach()
                    .ports()
                    .forEach((node, port) ->
                            taken.add(new Port(group.reach().hosts().get(node), port)));
        }
        boolean actorsUseSockets =
                ProgramSettings.anyIn(scenario, settings -> !settings.edition().has(Behaviour.DIRECT_ACTOR_MESSAGES));
        ImmutableMap.Builder<Address, HostPlan> plans = ImmutableMap.builder();
        for (Group group : scenario.groups()) {
            group.addresses().forEach(node -> plans.put(node, plan(group, node, taken, actorsUseSockets)));
        }
        return plans.buildOrThrow();
    }

    /// An actor in the dialect of programs has the address of its socket, if the scenario connects it with them.
    private static HostPlan plan(Group group, Address node, Set<Port> taken, boolean actorsUseSockets) {
        ImmutableList<String> names = group.reach().hosts().get(node);
        int port = group.reach().ports().getOrDefault(node, 0);
        if (port == 0) {
            port = usualPort(group.program());
            for (long spare = node.key(); port == 0 || !taken.add(new Port(names, port)); spare++) {
                port = FIRST_SPARE + Math.floorMod(spare, SPARE);
            }
        }
        boolean hasOnlySockets = actorsUseSockets || group.program().config() instanceof ProgramSettings;
        boolean isKnownBySocket = (hasOnlySockets || !group.reach().equals(Reach.DEFAULT))
                && !group.program().transport().carriesSender();
        return new HostPlan(names, port, isKnownBySocket ? HostPlan.socket(names, port) : node, hasOnlySockets);
    }

    /// The port of `dsim serve`, or 0.
    private static <C extends Record> int usualPort(ConfiguredAlgorithm<C, ?, ?> program) {
        return program.algorithm().liveModes().stream()
                .mapToInt(mode -> mode.port(program.config()))
                .max()
                .orElse(0);
    }

    /// The factory of a group's actors, which know themselves and each other by the addresses of the plans.
    static <M, T> ActorFactory<M, T> actor(
            Scenario scenario,
            ConfiguredAlgorithm<?, M, T> program,
            Group group,
            NodeTable table,
            ImmutableMap<Address, HostPlan> plans) {
        if (plans.isEmpty()) {
            return program.actor(scenario, group.name(), table.groupsLike(group), table.identities());
        }
        UnaryOperator<Address> known =
                node -> Objects.requireNonNull(plans.get(node)).self();
        return program.actor(
                scenario,
                group.name(),
                ImmutableMap.copyOf(Maps.transformValues(
                        table.groupsLike(group),
                        nodes -> nodes.stream().map(known).collect(ImmutableList.toImmutableList()))),
                table.identities().entrySet().stream()
                        .collect(ImmutableMap.toImmutableMap(each -> known.apply(each.getKey()), Map.Entry::getValue)));
    }
}
