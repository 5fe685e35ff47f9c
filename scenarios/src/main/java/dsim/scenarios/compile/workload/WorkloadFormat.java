package dsim.scenarios.compile.workload;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.ActionDefinition;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Range;
import dsim.document.Numbers;
import dsim.reports.table.Cells;
import dsim.scenarios.compile.nodes.ProgramFormat;
import dsim.scenarios.compile.value.Postponement;
import dsim.scenarios.compile.value.TargetType;
import dsim.scenarios.compile.value.TimeType;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Suggestions;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The format of an entry of `workload:`. The action defines some of the keys.
public final class WorkloadFormat extends ValueType<PlannedAction> {

    private static final Parameter<Duration> AT = Parameter.of("at", new TimeType("an action"), "time of the request");
    private static final Parameter<String> DO = Parameter.of("do", ValueTypes.TEXT, "the action");
    private static final Parameter<Receivers> NODE =
            Parameter.of("node", Receivers.TYPE, "the nodes that receive the request");
    private static final Parameter<Optional<Range<Duration>>> EVERY = Parameter.of(
            "every",
            ValueTypes.maybe(ValueTypes.range(ValueTypes.atLeast(ValueTypes.DURATION, "1ns"))),
            "pause before the request is repeated, drawn each time");
    private static final Parameter<Optional<Duration>> UNTIL = Parameter.of(
            "until", ValueTypes.maybe(ValueTypes.DURATION), "latest time of a repetition (default: end of the run)");
    private static final Parameter<ImmutableList<Address>> RUNNING = Parameter.of(
            "running",
            TargetType.NODES,
            "the nodes whose first running one replaces a missing, late or crashed receiver");
    private static final RecordType<ImmutableList<Address>> FIRST_RUNNING =
            RecordType.of("{running: n}", Parameters.of(RUNNING), values -> values.get(RUNNING));

    /// Only checks the form, because a substitute takes effect by replacing the value of `node`.
    private static final ValueType<Tree> SUBSTITUTE = new ValueType<>("a node, or {running: GROUP}") {
        @Override
        public Optional<Tree> read(Tree tree, Scope scope) {
            return tree instanceof Tree.Mapping
                    ? Optional.of(tree)
                    : ValueTypes.TEXT.read(tree, scope).map(_ -> tree);
        }

        @Override
        public ImmutableMap<String, Object> schema() {
            return Json.anyOf(ImmutableList.of(ValueTypes.TEXT.schema(), FIRST_RUNNING.schema()));
        }
    };

    private static final Parameter<Optional<Tree>> ELSE = Parameter.of(
            "else",
            ValueTypes.maybe(SUBSTITUTE),
            "the receiver if a smaller count removes that node, or makes it a fault's 'last' node");
    private static final Parameters COMMON =
            Parameters.of(AT, DO, NODE, ELSE, Postponement.STARTS_BY, Postponement.ROUND_TRIPS);
    private static final Parameters REPETITION = Parameters.of(EVERY, UNTIL);
    private static final int REQUESTS_MAX = 100_000;

    private final PlannedOutages outages;
    private final Duration lastRequest;

    public WorkloadFormat(PlannedOutages outages, Duration lastRequest) {
        super("an action such as {at: 1s, do: elect, node: p5}");
        this.outages = outages;
        this.lastRequest = lastRequest;
    }

    @Override
    public Optional<PlannedAction> read(Tree tree, Scope scope) {
        if (!(tree instanceof Tree.Mapping mapping)) {
            return refuse(tree, scope);
        }
        Duration delay = delay(mapping, scope);
        if (mapping.value(ELSE.name()).orElse(null) instanceof Tree.Mapping substitutes) {
            Optional<Duration> at = AT.read(mapping, scope);
            Optional<ImmutableList<Address>> others = FIRST_RUNNING.read(substitutes, scope);
            if (at.isEmpty() || others.isEmpty()) {
                return Optional.empty();
            }
            preferRunning(mapping, others.get(), at.get().plus(delay), scope);
        } else if (mapping.text(NODE.name())
                .filter(name -> scope.nodes(name).map(scope::areTargetedAsLast).orElse(!Cells.isDigits(name)))
                .isPresent()) {
            mapping.value(ELSE.name())
                    .ifPresent(other -> mapping.put(NODE.name(), mapping.keyPlace(NODE.name()), other));
        }
        return COMMON.read(mapping, scope).flatMap(values -> resolve(values, delay, mapping, scope));
    }

    /// How long a request waits for groups that have grown, and for a slow network. Requests must keep their order, so
    /// a request waits only if the last request could wait as long.
    private Duration delay(Tree.Mapping request, Scope scope) {
        Duration delay = Postponement.delayOfRequest(
                        Postponement.STARTS_BY.read(request, scope).flatMap(time -> time), outages.groups())
                .plus(Postponement.delayOfRoundTrips(
                        Postponement.ROUND_TRIPS.read(request, scope).flatMap(count -> count), scope.roundTrip()));
        return scope.delayWithinRun(lastRequest, delay, request.place());
    }

    /// Replaces a named receiver that is not running. If no other node runs either, the first of them gets the request.
    private void preferRunning(Tree.Mapping request, ImmutableList<Address> others, Duration at, Scope scope) {
        Predicate<Address> isRunning = node -> outages.isRunning(node, at);
        boolean isAbsent = request.text(NODE.name())
                .filter(name -> !Cells.isDigits(name))
                .filter(name ->
                        scope.nodes(name).orElse(ImmutableList.of()).stream().noneMatch(isRunning))
                .isPresent();
        if (isAbsent) {
            Stream.concat(others.stream().filter(isRunning), others.stream())
                    .findFirst()
                    .ifPresent(other -> request.put(
                            NODE.name(),
                            request.keyPlace(NODE.name()),
                            new Tree.Leaf(request.valuePlace(NODE.name()), other.host(), false)));
        }
    }

    private static Optional<PlannedAction> resolve(Values values, Duration delay, Tree.Mapping mapping, Scope scope) {
        ImmutableSet<AlgorithmDefinition<?, ?, ?>> algorithms =
                scope.algorithmsOf(values.get(NODE).nodes());
        if (algorithms.isEmpty()) {
            return Optional.empty(); // the algorithm is unknown, which has been reported
        } else if (algorithms.size() > 1) {
            return scope.refuse(mapping.valuePlace(NODE.name()), "these nodes run different algorithms");
        }
        AlgorithmDefinition<?, ?, ?> algorithm = algorithms.asList().getFirst();
        String name = values.get(DO);
        Optional<? extends ActionDefinition<?, ?>> action =
                Scope.find(algorithm.actions(), ActionDefinition::name, name);
        if (action.isPresent()) {
            return plan(action.get(), values, delay, mapping, scope);
        }
        return scope.refuse(
                mapping.valuePlace(DO.name()),
                (ProgramFormat.isProgram(algorithm) ? "a program" : algorithm.name()) + " has no action '"
                        + name + "'. "
                        + Suggestions.hint(
                                name,
                                algorithm.actions().stream()
                                        .map(ActionDefinition::name)
                                        .toList()));
    }

    private static Optional<PlannedAction> plan(
            ActionDefinition<?, ?> action, Values common, Duration delay, Tree.Mapping mapping, Scope scope) {
        ImmutableList<Parameter<?>> own = ConfigSchema.of(action.arguments()).parameters();
        Parameters all = COMMON.and(own)
                .and(REPETITION.without(own.toArray(new Parameter<?>[0])).all());
        all.refuseUnknown(mapping, scope, "argument of " + action.name());
        Map<String, Argument> arguments = new LinkedHashMap<>();
        Tree.Mapping others = mapping.copy(); // an action keeps its own 'every' or 'until'
        for (Parameter<?> parameter : own) {
            Argument.read(parameter, mapping, scope).ifPresent(argument -> arguments.put(parameter.name(), argument));
            others.remove(parameter.name());
        }
        mapping.sort(all.names());
        Duration at = common.get(AT).plus(delay);
        Optional<Values> repetition = REPETITION.read(others, scope);
        Optional<Duration> until = repetition.flatMap(given -> until(at, delay, given, mapping, scope));
        if (repetition.isEmpty() || until.isEmpty() || arguments.size() != own.size()) {
            return Optional.empty();
        }
        return validated(
                new RequestGenerator<>(
                        action,
                        ImmutableMap.copyOf(arguments),
                        repetition.get().get(EVERY),
                        until.get(),
                        common.get(NODE).count()),
                at,
                common,
                mapping,
                scope);
    }

    /// The latest time of a request.
    private static Optional<Duration> until(
            Duration at, Duration delay, Values repetition, Tree.Mapping mapping, Scope scope) {
        Optional<Duration> until = repetition.get(UNTIL).map(delay::plus);
        if (repetition.get(EVERY).isEmpty()) {
            return until.isEmpty()
                    ? Optional.of(at)
                    : scope.refuse(mapping.keyPlace(UNTIL.name()), "'until' needs 'every', such as 'every: 100ms'");
        } else if (until.isPresent() && until.get().compareTo(at) < 0) {
            return scope.refuse(mapping.valuePlace(UNTIL.name()), "'until' must not be before 'at'");
        }
        return until.or(scope::end)
                .or(() -> scope.refuse(
                        mapping.keyPlace(EVERY.name()), "'every' needs 'until' if the run has no fixed end"));
    }

    private static Optional<PlannedAction> validated(
            RequestGenerator<?> generator, Duration at, Values common, Tree.Mapping mapping, Scope scope) {
        if (generator.meanCount(at) > REQUESTS_MAX) {
            return scope.refuse(
                    mapping.valuePlace(EVERY.name()),
                    "this makes more than " + Numbers.grouped(REQUESTS_MAX)
                            + " requests: raise 'every' or lower 'until'");
        }
        boolean isPattern = generator.every().isPresent()
                || mapping.entries().values().stream().anyMatch(entry -> entry.value() instanceof Tree.Mapping);
        try {
            return Optional.of(new PlannedAction(
                    at,
                    generator.validatedExample(),
                    common.get(NODE).nodes(),
                    isPattern ? Optional.of(generator) : Optional.empty()));
        } catch (IllegalArgumentException e) {
            return scope.refuse(mapping.place(), String.valueOf(e.getMessage()));
        }
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return COMMON.and(REPETITION.all()).openSchema();
    }
}
