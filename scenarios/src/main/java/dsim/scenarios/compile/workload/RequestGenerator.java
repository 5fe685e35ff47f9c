package dsim.scenarios.compile.workload;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithm.ActionDefinition;
import dsim.algorithm.Range;
import dsim.random.Rng;
import dsim.random.StreamKey;
import dsim.scenarios.compile.workload.Argument.Choice;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.PlannedAction.Drawn;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/// Draws the requests of an entry of the workload.
///
/// @param every the pause between requests; empty if there is one only
/// @param until the latest time of a request
/// @param receivers how many nodes get a request each time
record RequestGenerator<A extends Record>(
        ActionDefinition<A, ?> action,
        ImmutableMap<String, Argument> arguments,
        Optional<Range<Duration>> every,
        Duration until,
        int receivers)
        implements PlannedAction.Generator {

    private static final long MILLI = 1_000_000;
    private static final int COMBINATIONS_MAX = 100_000;

    @Override
    public ImmutableList<Drawn> draw(PlannedAction pattern, StreamKey key, LongSupplier unique) {
        Rng nodes = new Rng(key.with("nodes"));
        Rng values = new Rng(key.with("values"));
        ImmutableList.Builder<Drawn> drawn = ImmutableList.builder();
        for (Duration at : times(pattern.at(), new Rng(key.with("times")))) {
            for (Address node : pick(pattern.nodes(), nodes)) {
                drawn.add(request(
                        at,
                        node,
                        arguments.values().stream()
                                .map(argument -> argument.draw(values, unique))
                                .toList()));
            }
        }
        return drawn.build();
    }

    private List<Address> pick(ImmutableList<Address> nodes, Rng rng) {
        return receivers == 1
                ? ImmutableList.of(rng.pick(nodes))
                : rng.shuffled(nodes).subList(0, receivers);
    }

    /// Pauses are whole milliseconds if both ends of their range are, so that a shrunk scenario is easy to read.
    private ImmutableList<Duration> times(Duration first, Rng rng) {
        if (every.isEmpty()) {
            return ImmutableList.of(first);
        }
        long low = every.get().low().toNanos();
        long high = every.get().high().toNanos();
        long unit = low % MILLI == 0 && high % MILLI == 0 ? MILLI : 1;
        ImmutableList.Builder<Duration> times = ImmutableList.builder();
        for (Duration at = first;
                at.compareTo(until) <= 0;
                at = at.plusNanos(unit * rng.between(low / unit, high / unit))) {
            times.add(at);
        }
        return times.build();
    }

    private Drawn request(Duration at, Address node, List<Choice> choices) {
        StringBuilder yaml =
                new StringBuilder("{at: " + ValueTypes.text(at) + ", do: " + action.name() + ", node: " + node.host());
        byName(choices)
                .forEach((name, choice) ->
                        yaml.append(choice.yaml().isEmpty() ? "" : ", " + name + ": " + choice.yaml()));
        return new Drawn(new PlannedAction(at, message(choices), ImmutableList.of(node)), yaml + "}");
    }

    private ImmutableMap<String, Choice> byName(List<Choice> choices) {
        ImmutableList<String> names = arguments.keySet().asList();
        return Maps.toMap(names, name -> choices.get(names.indexOf(name)));
    }

    private Object message(List<Choice> choices) {
        Values values = new Values(ImmutableMap.copyOf(Maps.transformValues(byName(choices), Choice::value)));
        return action.message().apply(ConfigSchema.of(action.arguments()).make(values));
    }

    /// One of the messages.
    ///
    /// @throws IllegalArgumentException if the action rejects a combination of the arguments
    Object validatedExample() {
        List<List<Choice>> combinations = Lists.cartesianProduct(
                arguments.values().stream().map(Argument::examples).toList());
        return combinations.stream()
                .limit(COMBINATIONS_MAX)
                .map(this::message)
                .toList()
                .getFirst();
    }

    /// The number of requests from a time on, with the mean pause.
    double meanCount(Duration first) {
        return receivers
                * every.map(pause -> 2.0
                                * until.minus(first).toNanos()
                                / ((double) pause.low().toNanos() + pause.high().toNanos()))
                        .orElse(0.0);
    }
}
