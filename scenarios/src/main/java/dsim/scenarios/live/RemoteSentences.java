package dsim.scenarios.live;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.algorithm.SharedAggregates;
import dsim.check.RoleTracker;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.NodeTable;
import dsim.scenarios.schema.ConfigSchema;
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

/** Tells what the nodes of a {@link Placement} learn of other processes: the first message from each node, and who holds a role there. */
public final class RemoteSentences implements Function<TraceEvent, List<String>> {

    private final SharedAggregates aggregates = new SharedAggregates();
    private final Map<RoleTracker, String> roles = new LinkedHashMap<>();
    private final Map<RoleTracker, Optional<String>> holders = new HashMap<>();
    private final Set<Address> unheard = new HashSet<>();

    /** The names of the nodes by what a tracker may call them: an identity, or the name itself. */
    private final Map<String, String> namesByIdentity = new HashMap<>();

    private RemoteSentences(Placement placement, Scenario scenario) {
        scenario.groups().forEach(group -> unheard.addAll(group.addresses()));
        unheard.removeIf(placement::runs);
        unheard.forEach(node -> namesByIdentity.put(node.host(), node.host()));
        ImmutableMap<Address, Object> identities = NodeTable.of(scenario).identities();
        for (Algorithm<?, ?, ?> algorithm : scenario.algorithms()) {
            algorithm.roles().forEach(role -> roles.put(aggregates.of(role.tracker()), role.name()));
            algorithm
                    .identity()
                    .ifPresent(type ->
                            addNames(scenario.deployment(algorithm).nodes(), ConfigSchema.of(type), identities));
        }
    }

    /** The sentences about each event of a run; none if the plan has no placement. */
    public static Function<TraceEvent, List<String>> of(LivePlan plan, Scenario scenario) {
        return plan.placement().isPresent()
                ? new RemoteSentences(plan.placement().get(), scenario)
                : event -> List.of();
    }

    /** A node without a listed or drawn identity is identified by its position. */
    private void addNames(List<Address> nodes, ConfigSchema<?> schema, Map<Address, Object> identities) {
        for (int i = 0; i < nodes.size(); i++) {
            Object given = identities.get(nodes.get(i));
            Object identity = given == null ? schema.ofNumbers(schema.numbersOf(i + 1L)) : given;
            namesByIdentity.putIfAbsent(identity.toString(), nodes.get(i).host());
        }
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
            Optional<String> holder = tracker.holderElsewhere().map(namesByIdentity::get);
            if (!holder.equals(holders.put(tracker, holder)) && holder.isPresent()) {
                sentences.add(
                        node + " learns that " + holder.get() + (role.equals("leader") ? " leads" : " is " + role));
            }
        });
        return sentences;
    }
}
