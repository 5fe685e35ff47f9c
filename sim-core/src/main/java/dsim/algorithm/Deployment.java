package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.network.Bandwidth;
import dsim.network.Link;
import java.time.Duration;
import java.util.function.BiFunction;

/// The part of a scenario that concerns one algorithm: checks take their bounds from it, and theory its conditions.
///
/// @param groups the groups that run the algorithm, in the order of the scenario; at least one
/// @param actions the requests that clients send to nodes of these groups
/// @param faults all faults of the scenario
/// @param links the kinds of links between nodes, the general one first
/// @param others the configurations of the groups that run other algorithms
/// @param link gives the link from one node to another
/// @param <C> the configuration record
public record Deployment<C>(
        ImmutableList<NodeGroup<C>> groups,
        ImmutableList<ClientAction> actions,
        FaultSchedule faults,
        ImmutableList<Link> links,
        ImmutableList<Record> others,
        BiFunction<Address, Address, Link> link) {

    /// A deployment in which all nodes have the general link.
    public Deployment(
            ImmutableList<NodeGroup<C>> groups,
            ImmutableList<ClientAction> actions,
            FaultSchedule faults,
            ImmutableList<Link> links,
            ImmutableList<Record> others) {
        this(groups, actions, faults, links, others, (_, _) -> links.getFirst());
    }

    /// A group of nodes with the same configuration.
    ///
    /// @param isNumbered whether nodes are identified by their position in the scenario, from 1
    /// @param up the bandwidth at which each node sends
    /// @param down the bandwidth at which each node receives
    public record NodeGroup<C>(
            String name, C config, ImmutableList<Address> nodes, boolean isNumbered, Bandwidth up, Bandwidth down) {}

    /// A request that clients send.
    ///
    /// @param at true time since the run began
    /// @param nodes the nodes that receive it
    public record ClientAction(Duration at, Object message, ImmutableList<Address> nodes) {}

    /// The configuration of the first group.
    public C config() {
        return groups.getFirst().config();
    }

    /// All nodes that run the algorithm, in the order of the scenario.
    public ImmutableList<Address> nodes() {
        return groups.stream().flatMap(group -> group.nodes().stream()).collect(ImmutableList.toImmutableList());
    }

    /// Whether live nodes get every message exactly once: links neither lose nor duplicate, and only nodes fail.
    public boolean isReliable() {
        return links.stream().allMatch(link -> link.loss().share() == 0 && link.duplicate() == 0)
                && faults.entries().stream()
                        .allMatch(entry -> entry.fault().kind().fitsCrashRecovery());
    }

    /// Whether the scenario contains a fault of a type.
    public boolean has(Class<? extends Fault> type) {
        return faults.entries().stream().anyMatch(entry -> type.isInstance(entry.fault()));
    }
}
