package dsim.scenarios.compile.faults;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Range;
import dsim.scenarios.compile.value.TargetType;
import dsim.scenarios.compile.value.TimeType;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.Optional;

/// The format of `chaos:`.
public final class ChaosFormat extends ValueType<Chaos> {

    private static final int FAULTS_MAX = 1000;

    private static final Parameter<ImmutableList<Chaos.Kind>> KINDS = Parameter.of(
            "kinds",
            ValueTypes.list(ValueTypes.oneOf(Chaos.Kind.class)),
            "[]",
            "kinds of faults; by default all except power-loss and reorder, or in a storm the kinds that the algorithms tolerate. In a storm, [] means all except power-loss and clock, and 'order: fifo' excludes reorder");
    private static final Parameter<Optional<ImmutableList<Chaos.Kind>>> KINDS_IN_STORM = Parameter.of(
            KINDS.name(), ValueTypes.maybe(ValueTypes.list(ValueTypes.oneOf(Chaos.Kind.class))), KINDS.doc());
    private static final Parameter<Integer> EDITION = Parameter.of(
            "edition",
            ValueTypes.count(1, 2),
            "2",
            "1 gives each seed the faults and deadlines that it had up to release 0.7.0");
    private static final Parameter<Optional<Boolean>> STORM = Parameter.of(
            "storm",
            ValueTypes.maybe(ValueTypes.BOOLEAN),
            "whether each seed repeats a few faults through the run, which finds more bugs");
    private static final Parameter<Range<Integer>> FAULTS = Parameter.of(
            "faults",
            ValueTypes.range(ValueTypes.count(1, FAULTS_MAX)),
            "1..8",
            "number of faults; a storm instead repeats three to five patterns, each about 5 to 100 times");
    private static final ValueType<Range<Duration>> DURATIONS =
            ValueTypes.range(ValueTypes.atLeast(ValueTypes.DURATION, "1ms"));
    private static final Parameter<Range<Duration>> FOR = Parameter.of(
            "for",
            DURATIONS,
            "50ms..5s",
            "how long a fault lasts; it always ends by the time 'to'. By default, a longer storm has longer faults, and also crashes of about 2ms");
    private static final Parameter<Optional<Range<Duration>>> FOR_IN_STORM =
            Parameter.of(FOR.name(), ValueTypes.maybe(DURATIONS), FOR.doc());
    private static final Parameter<Duration> FROM = Parameter.of(
            "from",
            new TimeType("the window"),
            "0s",
            "when the first fault may begin; a storm waits by default until the nodes have started, except those in the second half of the run");
    private static final Parameter<Optional<Duration>> FROM_IN_STORM =
            Parameter.of(FROM.name(), ValueTypes.maybe(new TimeType("the window")), FROM.doc());
    private static final Parameter<Optional<Duration>> TO = Parameter.of(
            "to",
            ValueTypes.maybe(new TimeType("the window")),
            "when all faults are over; by default after half of the run. A storm leaves the last fifth calm, or more if the checks need it, and lasts 10s if the run has no fixed end");
    private static final Parameter<ImmutableList<Address>> NODES = Parameter.of(
            "nodes",
            TargetType.NODES,
            Scope.ALL,
            "the nodes that may be affected; a storm aims at a role such as leader only if these nodes include all candidates");

    private final StormDefaults defaults;

    public ChaosFormat(StormDefaults defaults) {
        super("a mapping such as {kinds: [crash, loss], faults: 1..5}");
        this.defaults = defaults;
    }

    /// Reading writes the defaults into the tree, so it has to be known beforehand which defaults apply.
    @Override
    public Optional<Chaos> read(Tree tree, Scope scope) {
        Optional<Optional<Boolean>> storm =
                tree instanceof Tree.Mapping mapping ? STORM.read(mapping, scope) : Optional.of(Optional.empty());
        return storm.flatMap(isStorm -> type(isStorm.orElse(false)).read(tree, scope));
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return type(false).schema();
    }

    private ValueType<Chaos> type(boolean isStorm) {
        return RecordType.checked(
                name(),
                isStorm
                        ? Parameters.of(KINDS_IN_STORM, FAULTS, FOR_IN_STORM, FROM_IN_STORM, TO, NODES, STORM, EDITION)
                        : Parameters.of(KINDS, FAULTS, FOR, FROM, TO, NODES, STORM, EDITION),
                this::chaos);
    }

    private Optional<Chaos> chaos(Values values, Tree.Mapping mapping, Scope scope) {
        boolean isStorm = values.get(STORM).orElse(false);
        boolean adapts = isStorm && values.get(EDITION) > 1;
        Duration from = isStorm
                ? values.get(FROM_IN_STORM)
                        .orElseGet(() -> adapts ? defaults.start(values.get(TO), scope.end()) : Duration.ZERO)
                : values.get(FROM);
        Optional<Duration> to = values.get(TO).or(() -> defaultEnd(values, from, isStorm, scope));
        ImmutableList<Address> all = scope.nodes(Scope.ALL).orElse(ImmutableList.of());
        ImmutableSet<Chaos.Kind> kinds = ImmutableSet.copyOf(
                isStorm ? values.get(KINDS_IN_STORM).orElse(ImmutableList.of()) : values.get(KINDS));
        if (kinds.isEmpty()) {
            kinds = isStorm ? defaults.kinds(all.size()) : Chaos.DEFAULT_KINDS;
        }
        if (to.isEmpty()) {
            return scope.refuse(mapping.place(), "'to' is missing: when all faults are over");
        } else if (all.size() < 2 && !kinds.stream().allMatch(StormDefaults::actsOnNodes)) {
            return scope.refuse(mapping.place(), "chaos needs at least two nodes");
        }
        Duration window = to.get().minus(from);
        Range<Duration> lasting =
                isStorm ? values.get(FOR_IN_STORM).orElse(StormDefaults.lasting(window)) : values.get(FOR);
        if (lasting.low().compareTo(window) > 0) {
            return scope.refuse(mapping.place(), "the window is shorter than the shortest fault");
        }
        boolean keepsToAssumptions = adapts && values.get(KINDS_IN_STORM).isEmpty();
        return Optional.of(new Chaos(
                keepsToAssumptions ? defaults.tolerated(kinds) : kinds,
                values.get(FAULTS),
                new Range<>(lasting.low(), lasting.high().compareTo(window) < 0 ? lasting.high() : window),
                from,
                to.get(),
                values.get(NODES),
                FlowText.of(mapping.value(NODES.name()).orElseThrow()),
                all,
                isStorm ? defaults.roles(values.get(NODES)) : scope.roles(),
                isStorm,
                values.get(EDITION),
                keepsToAssumptions,
                keepsToAssumptions ? defaults.delayMax() : Optional.empty()));
    }

    private Optional<Duration> defaultEnd(Values values, Duration from, boolean isStorm, Scope scope) {
        if (!isStorm) {
            return scope.end().map(end -> end.dividedBy(2));
        }
        return Optional.of(
                values.get(FROM_IN_STORM).isPresent()
                        ? defaults.end(from, scope.end())
                        : defaults.endAfterStart(from, scope.end()));
    }
}
