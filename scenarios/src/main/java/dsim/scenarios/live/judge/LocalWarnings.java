package dsim.scenarios.live.judge;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithm.local.LocalWarning;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.setup.NodeTable;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Collects the warnings that the algorithms declare for the nodes of this process. A warning has no final full stop.
final class LocalWarnings implements TraceSink {

    private final ListMultimap<Address, LocalWarning> declaredByNode = ArrayListMultimap.create();
    private final Set<Address> needingState = new HashSet<>();
    private final Set<String> given = new LinkedHashSet<>();
    private Consumer<String> output = _ -> {};

    /// Creates the warnings of a scenario whose nodes have their simulated addresses.
    LocalWarnings(Scenario scenario, Placement placement) {
        NodeTable nodes = NodeTable.of(scenario);
        for (Group group : scenario.groups()) {
            List<Address> local =
                    group.addresses().stream().filter(placement::runs).toList();
            List<LocalWarning> declared = declared(group.program(), group, nodes, scenario);
            local.forEach(node -> declaredByNode.putAll(node, declared));
            if (!group.algorithm().mayLoseState()) {
                needingState.addAll(local);
            }
        }
    }

    private static <C extends Record> List<LocalWarning> declared(
            ConfiguredAlgorithm<C, ?, ?> program, Group group, NodeTable nodes, Scenario scenario) {
        return program.algorithm()
                .localWarnings(new GroupContext<>(
                        group.name(), program.config(), nodes.groupsLike(group), nodes.identities(), scenario.seed()));
    }

    /// Passes on each further warning when it arises.
    void warnTo(Consumer<String> receiver) {
        output = receiver;
    }

    @Override
    public void on(TraceEvent event) {
        for (LocalWarning warning : declaredByNode.get(event.node())) {
            warning.on(event);
            warning.text().ifPresent(this::warn);
        }
        if (event.kind() == TraceEvent.Kind.PERSIST && needingState.contains(event.node())) {
            needingState.clear(); // one warning is enough
            warn(event.node().host() + " persists its state only in memory. A new process starts without that state,"
                    + " so restarting this process can break the algorithm's guarantees");
        }
    }

    private void warn(String warning) {
        if (given.add(warning)) {
            output.accept(warning);
        }
    }

    ImmutableList<String> all() {
        return ImmutableList.copyOf(given);
    }
}
