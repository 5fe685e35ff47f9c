package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// See [Property#sameState].
final class SameState implements Condition, StateSink {

    private record Report(String value, Evidence evidence) {}

    /// A node whose last report on a key differs from the report of a witness, or is missing.
    private record Difference(Report witness, Address node, Optional<Report> own) {}

    private final ImmutableSet<Address> members;

    /// The last reports of each member that is up, by key.
    private final Map<Address, Map<String, Report>> states = new LinkedHashMap<>();

    private final Set<Address> paused = new HashSet<>();
    private final Set<Address> haveCrashed = new HashSet<>();

    SameState(ImmutableSet<Address> members) {
        this.members = members;
    }

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        if (!members.contains(node)) {
            return;
        }
        switch (event.kind()) {
            case START -> states.put(node, new LinkedHashMap<>());
            case CRASH -> {
                states.remove(node);
                paused.remove(node);
                haveCrashed.add(node);
            }
            case PAUSE -> paused.add(node);
            case RESUME -> paused.remove(node);
            default -> {
                Map<String, Report> state = states.get(node);
                if (state != null && event.subject() instanceof Property.HasState has) {
                    state.put(
                            has.key(),
                            new Report(has.value(), Evidence.in(event).orElseThrow()));
                }
            }
        }
    }

    private Map<Address, Map<String, Report>> running() {
        return Maps.filterKeys(states, node -> !paused.contains(node));
    }

    private List<Difference> differences() {
        Map<String, Report> witnesses = new LinkedHashMap<>();
        running().values().forEach(state -> state.forEach(witnesses::putIfAbsent));
        List<Difference> differences = new ArrayList<>();
        running()
                .forEach((node, state) -> witnesses.forEach((key, witness) -> {
                    Report own = state.get(key);
                    if (own == null || !own.value.equals(witness.value)) {
                        differences.add(new Difference(witness, node, Optional.ofNullable(own)));
                    }
                }));
        return differences;
    }

    /// A missing key proves nothing if its node reports nothing at all, or may have recovered the key silently after a
    /// restart.
    private Optional<Difference> contradiction() {
        return differences().stream()
                .filter(each -> each.own.isPresent() || (hasReported(each.node) && !haveCrashed.contains(each.node)))
                .findFirst();
    }

    private boolean hasReported(Address node) {
        return !states.getOrDefault(node, ImmutableMap.of()).isEmpty();
    }

    private long reporting() {
        return running().keySet().stream().filter(this::hasReported).count();
    }

    @Override
    public boolean holds() {
        return contradiction().isEmpty();
    }

    @Override
    public Optional<Judged> judged() {
        ImmutableList<Address> unknown = holds()
                ? differences().stream().map(Difference::node).distinct().collect(ImmutableList.toImmutableList())
                : ImmutableList.of();
        return Optional.of(new Judged(reporting() < 2 ? 0 : reporting(), "node", unknown));
    }

    @Override
    public String explanation() {
        return contradiction()
                .map(each -> each.witness.evidence + ", but "
                        + each.own
                                .map(own -> own.evidence + Evidence.difference(each.witness.value, own.value))
                                .orElse(each.node.host() + " never reported that key"))
                .orElseGet(() -> reporting() < 2
                        ? "fewer than two running nodes reported a state"
                        : reporting() + " running nodes reported the same state");
    }

    @Override
    public Address node() {
        return contradiction().map(Difference::node).orElse(TraceEvent.noNode());
    }

    @Override
    public ImmutableList<Address> involved() {
        return contradiction()
                .map(each -> ImmutableList.of(each.witness.evidence.node()))
                .orElse(ImmutableList.of());
    }

    @Override
    public String advice() {
        return "Keep at least two nodes running, and make sure that each reports its state";
    }

    @Override
    public ImmutableList<TraceEvent> facts() {
        return contradiction().stream()
                .flatMap(each -> Stream.concat(Stream.of(each.witness), each.own.stream()))
                .map(report -> report.evidence.source())
                .collect(ImmutableList.toImmutableList());
    }
}
