package dsim.scenarios.live.report;

import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.SharedAggregates;
import dsim.check.RoleTracker;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.setup.NodeTable;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Tells what the nodes of a [Placement] learn of other processes: the first message from each node, and who holds a
/// role there.
public final class RemoteSentences implements Function<TraceEvent, List<String>> {

    private final SharedAggregates aggregates = new SharedAggregates();
    private final Map<RoleTracker, String> roles = new LinkedHashMap<>();
    private final Map<RoleTracker, Optional<String>> lastBeliefs = new HashMap<>();
    private final Set<Address> unheard = new HashSet<>();

    /// The nodes of other processes by their identities, which is all that a tracker knows of them.
    private final Map<String, Address> remote = new HashMap<>();

    private RemoteSentences(Placement placement, Scenario scenario) {
        scenario.groups().forEach(group -> unheard.addAll(group.addresses()));
        unheard.removeIf(placement::runs);
        NodeTable nodes = NodeTable.of(scenario);
        for (AlgorithmDefinition<?, ?, ?> algorithm : scenario.algorithms()) {
            algorithm.roles().forEach(role -> roles.put(aggregates.of(role.tracker()), role.name()));
            nodes.identitiesOf(algorithm).forEach((node, identity) -> remote.putIfAbsent(identity.toString(), node));
        }
        remote.values().removeIf(placement::runs);
    }

    /// The sentences about each event of a run; none if the plan has no placement.
    public static Function<TraceEvent, List<String>> of(LivePlan plan, Scenario scenario) {
        return plan.placement().isPresent()
                ? new RemoteSentences(plan.placement().get(), scenario)
                : _ -> List.of();
    }

    @Override
    public List<String> apply(TraceEvent event) {
        List<String> sentences = new ArrayList<>();
        String node = event.node().host();
        if (event.kind() == TraceEvent.Kind.DELIVER && unheard.remove(event.peer())) {
            sentences.add(node + " hears from " + event.peer().host() + " for the first time");
        }
        aggregates.all().stream()
                .filter(sink -> sink.kinds().contains(event.kind()))
                .forEach(sink -> sink.on(event));
        roles.forEach((tracker, role) -> {
            Optional<String> belief = tracker.holderElsewhere().map(remote::get).map(holder -> belief(holder, role));
            if (!belief.equals(lastBeliefs.put(tracker, belief))) {
                belief.ifPresent(words -> sentences.add(node + " " + words));
            }
        });
        return sentences;
    }

    /// A node may begin with a configured leader, whose process need not even run.
    private String belief(Address holder, String role) {
        return (unheard.contains(holder) ? "assumes that " : "learns that ")
                + holder.host()
                + (role.equals("leader") ? " leads" : " is " + role);
    }
}
