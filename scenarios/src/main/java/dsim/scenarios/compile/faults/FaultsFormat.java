package dsim.scenarios.compile.faults;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.FaultSchedule.Entry;
import dsim.fault.Target;
import dsim.scenarios.compile.value.Postponement;
import dsim.scenarios.compile.value.Route;
import dsim.scenarios.compile.value.TargetType;
import dsim.scenarios.compile.value.TimeType;
import dsim.scenarios.model.Check;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.trace.MessageIdentity;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The format of `faults:`.
public final class FaultsFormat extends ValueType<FaultSchedule> {

    private static final Parameter<Double> P = Parameter.of("p", ValueTypes.RATIO, "share of the messages");
    private static final Parameter<Optional<Double>> FACTOR = Parameter.of(
            "factor", ValueTypes.maybe(ValueTypes.atLeast(ValueTypes.NUMBER, "1")), "factor by which latency grows");
    private static final Parameter<Optional<Duration>> BY = Parameter.of(
            "by", ValueTypes.maybe(ValueTypes.DURATION), "time added to the latency, which never exceeds 1h");
    private static final Parameter<Target> NODE =
            Parameter.of("node", TargetType.TARGET, "the nodes whose clock is set");
    private static final Parameter<Duration> STEP =
            Parameter.of("step", ValueTypes.SIGNED_DURATION, "how far the clock jumps; a negative value sets it back");

    private static final Parameter<MessageIdentity> MESSAGE =
            Parameter.of("message", MessageType.MESSAGE, "the message, such as p1->p3 Election#2");
    private static final ValueType<Duration> DELAYS =
            ValueTypes.atMost(ValueTypes.atLeast(ValueTypes.DURATION, "1ns"), "1h");
    private static final Parameter<Duration> DELAY = Parameter.of("by", DELAYS, "time added to its latency");
    private static final Parameter<Double> HELD_SHARE =
            Parameter.of("p", ValueTypes.RATIO, "100%", "share of the datagrams that are held back");
    private static final Parameter<Duration> HELD_FOR =
            Parameter.of("by", DELAYS, "200ms", "the longest time for which a datagram is held back");

    /// The keys of the fault types. The kinds that take a node down are listed together.
    private static final ImmutableList<Parameter<Optional<Fault>>> WHAT = Stream.concat(
                    Stream.of(FaultKind.values()).filter(FaultKind::takesDown), Stream.of(FaultKind.values()))
            .distinct()
            .map(FaultsFormat::what)
            .collect(ImmutableList.toImmutableList());

    private static final Parameter<Optional<Duration>> AT = Parameter.of(
            "at",
            ValueTypes.maybe(new TimeType("a fault")),
            "the time at which the fault starts, or with 'when' the earliest time; not allowed with 'lose' or 'delay'");
    private static final Parameter<Optional<Duration>> FOR = Parameter.of(
            "for",
            ValueTypes.maybe(ValueTypes.atLeast(ValueTypes.DURATION, "1ns")),
            "duration (default: to the end of the run)");
    private static final Parameter<Optional<Boolean>> KEEPS_STATE = Parameter.of(
            "state",
            ValueTypes.maybe(ValueTypes.oneOf(ImmutableMap.of("kept", true, "lost", false))),
            "for a restart: whether persisted state survives");
    private static final Parameter<Boolean> MAY_BE_IDLE = Parameter.of(
            "may-be-idle", ValueTypes.BOOLEAN, "false", "whether the run passes if the fault has no effect");

    private static final Parameter<Optional<Boolean>> RANDOM = Parameter.of(
            "random",
            ValueTypes.maybe(ValueTypes.BOOLEAN),
            "whether the fault gives way to the planned faults, like a fault of 'chaos'; 'hunt' writes this key");
    private static final Parameter<Optional<Boolean>> ADDED = Parameter.of(
            "added",
            ValueTypes.maybe(ValueTypes.BOOLEAN),
            "whether the fault leaves the earlier faults of a storm and the plan's 'last-crashed' unchanged; --crash and --partition write this key");
    private static final Parameter<Optional<Duration>> WAIT_FOR_SEND = Parameter.of(
            "wait-for-send",
            ValueTypes.maybe(ValueTypes.DURATION),
            "the fault starts just after one of its nodes next sends a message, but at most this long after 'at'");

    private static final Parameter<Optional<String>> ELSE = Parameter.of(
            "else",
            ValueTypes.maybe(ValueTypes.TEXT),
            "the node that the fault hits if a smaller count removes the named node");

    private static final ImmutableList<Parameter<?>> DETAILS =
            ImmutableList.of(KEEPS_STATE, MAY_BE_IDLE, RANDOM, ADDED, WAIT_FOR_SEND, ELSE, Postponement.ROUND_TRIPS);

    private final Parameter<Optional<Check<?>>> when;
    private final ValueType<ImmutableList<Entry>> faults;

    public FaultsFormat(ValueType<Check<?>> condition) {
        super("a list");
        this.when = Parameter.of(
                "when",
                ValueTypes.maybe(condition),
                "the fault starts just after the step in which this condition first holds");
        this.faults = ValueTypes.list(TargetType.withTrigger(
                when.name(),
                RecordType.checked(
                        "a fault such as {at: 5s, crash: p3}",
                        Parameters.of(AT, when, FOR).and(WHAT).and(DETAILS),
                        this::entry)));
    }

    private static Parameter<Optional<Fault>> what(FaultKind kind) {
        return Parameter.of(kind.toString(), ValueTypes.maybe(formatOf(kind).as(fault -> (Fault) fault)), kind.doc());
    }

    private static ValueType<? extends Fault> formatOf(FaultKind kind) {
        return switch (kind) {
            case CRASH -> TargetType.TARGET.as(Fault.Crash::new);
            case POWER_LOSS -> TargetType.TARGET.as(Fault.PowerLoss::new);
            case RESTART -> TargetType.TARGET.as(nodes -> new Fault.Restart(nodes, true));
            case PAUSE -> TargetType.TARGET.as(Fault.Pause::new);
            case CUT ->
                onLinks(
                        "",
                        ImmutableList.of(),
                        (links, _) -> new Fault.Cut(links.from(), links.to(), links.bothWays()));
            case PARTITION -> new PartitionType();
            case HEAL -> ValueTypes.oneOf(ImmutableMap.of(Scope.ALL, Scope.ALL)).as(_ -> new Fault.Heal());
            case LOSS ->
                onLinks(
                        ", p: 50%",
                        ImmutableList.of(P),
                        (links, v) -> new Fault.Lose(links.from(), links.to(), links.bothWays(), v.get(P)));
            case SLOW -> onLinks(", by: 100ms", ImmutableList.of(FACTOR, BY), FaultsFormat::slowdown);
            case DUPLICATE ->
                onLinks(
                        ", p: 10%",
                        ImmutableList.of(P),
                        (links, v) -> new Fault.Duplicate(links.from(), links.to(), links.bothWays(), v.get(P)));
            case REORDER ->
                onLinks(
                        ", by: 200ms",
                        ImmutableList.of(HELD_SHARE, HELD_FOR),
                        (links, v) -> new Fault.Reorder(
                                links.from(), links.to(), links.bothWays(), v.get(HELD_SHARE), v.get(HELD_FOR)));
            case CLOCK ->
                RecordType.of(
                        "a mapping such as {node: p3, step: 1s}",
                        Parameters.of(NODE, STEP),
                        v -> new Fault.StepClock(v.get(NODE), v.get(STEP)));
            case LOSE -> MessageType.MESSAGE.as(Fault.LoseMessage::new);
            case DELAY ->
                RecordType.of(
                        "a mapping such as {message: p1->p3 Election#2, by: 300ms}",
                        Parameters.of(MESSAGE, DELAY),
                        v -> new Fault.DelayMessage(v.get(MESSAGE), v.get(DELAY)));
        };
    }

    /// The format of a fault of links. Its example continues with `exampleOfMore` after the nodes.
    private static ValueType<Fault> onLinks(
            String exampleOfMore, ImmutableList<Parameter<?>> more, BiFunction<Route<Target>, Values, Fault> maker) {
        Route.Keys<Target> route = new Route.Keys<>(TargetType.TARGET);
        return RecordType.checked(
                "a mapping such as {from: p1, to: p2" + exampleOfMore + "}",
                new Parameters(route.parameters()).and(more),
                (values, mapping, scope) -> route.of(values, mapping, scope)
                        .flatMap(links -> isOne(links.from()) && links.from().equals(links.to())
                                ? scope.refuse(mapping.place(), Route.TO_ITSELF)
                                : Optional.of(maker.apply(links, values))));
    }

    private static Fault slowdown(Route<Target> links, Values values) {
        Fault slow = new Fault.Slow(
                links.from(),
                links.to(),
                links.bothWays(),
                values.get(FACTOR).orElse(1.0),
                values.get(BY).orElse(Duration.ZERO));
        Preconditions.checkArgument(!slow.doesNothing(), "a slowdown needs 'factor' or 'by'");
        return slow;
    }

    private static boolean isOne(Target target) {
        return target instanceof Target.Nodes nodes && nodes.addresses().size() == 1;
    }

    private static boolean mustMeet(Target one, Target other) {
        return one instanceof Target.Nodes these
                && other instanceof Target.Nodes those
                && (these.addresses().equals(those.addresses())
                        || !Collections.disjoint(these.addresses(), ImmutableSet.copyOf(those.addresses())));
    }

    private static boolean mayMeet(Target one, Target other) {
        return !(one instanceof Target.Nodes) || !(other instanceof Target.Nodes) || mustMeet(one, other);
    }

    private Optional<Entry> entry(Values values, Tree.Mapping mapping, Scope scope) {
        ImmutableList<Parameter<Optional<Fault>>> given =
                WHAT.stream().filter(field -> values.get(field).isPresent()).collect(ImmutableList.toImmutableList());
        if (given.size() != 1) {
            return given.isEmpty()
                    ? nothing(mapping, scope)
                    : scope.refuse(
                            mapping.keyPlace(given.get(1).name()),
                            "'" + given.get(0).name() + "' is already given: write a separate fault for each");
        }
        String word = given.get(0).name();
        Fault fault = values.get(given.get(0)).orElseThrow();
        boolean isOfMessage = fault.singleMessage().isPresent();
        Optional<Check<?>> condition = values.get(when);
        boolean hasStart = values.get(AT).isPresent() || condition.isPresent();
        if (isOfMessage && hasStart) {
            return scope.refuse(
                    mapping.keyPlace(condition.isPresent() ? when.name() : AT.name()),
                    "not allowed for a single message, which defines the time");
        } else if (!isOfMessage && !hasStart) {
            return scope.refuse(mapping.place(), "'at' is missing: give a start time, or a condition with 'when'");
        } else if (condition.isPresent() && fault.kind() == FaultKind.POWER_LOSS) {
            return scope.refuse(
                    mapping.keyPlace(when.name()),
                    "a power loss cannot wait for a condition, because dsim must know its time beforehand: write 'at',"
                            + " or let 'chaos' draw the time");
        } else if (condition.flatMap(check -> CheckKind.of(check).checker()).isPresent()) {
            return scope.refuse(
                    mapping.valuePlace(when.name()),
                    "a checker runs after the run, so it cannot start a fault: write a condition such as {prints: voted}");
        }
        Optional<Boolean> keepsState = values.get(KEEPS_STATE);
        Optional<Duration> lasting = values.get(FOR);
        if (keepsState.isPresent() && fault.kind() != FaultKind.RESTART) {
            return scope.refuse(mapping.keyPlace(KEEPS_STATE.name()), "'state' is allowed for restarts only");
        } else if (lasting.isPresent() && !fault.kind().mayLast()) {
            return scope.refuse(mapping.keyPlace(FOR.name()), "a " + word + " is instantaneous and has no duration");
        } else if (values.get(WAIT_FOR_SEND).isPresent()
                && (condition.isPresent() || !fault.kind().mayLast() || fault.kind() == FaultKind.POWER_LOSS)) {
            return scope.refuse(
                    mapping.keyPlace(WAIT_FOR_SEND.name()),
                    "'wait-for-send' cannot be combined with '" + (condition.isPresent() ? when.name() : word) + "'");
        } else if (values.get(RANDOM).isPresent() && (condition.isPresent() || isOfMessage)) {
            return scope.refuse(
                    mapping.keyPlace(RANDOM.name()), "'random' is allowed only for a fault with a fixed time");
        }
        Tree value = mapping.value(word).orElseThrow();
        Tree written = fault instanceof Fault.Partition ? PartitionType.longForm(value) : value;
        String text = word + " "
                + (fault instanceof Fault.OfNodes hit ? TargetType.text(written, hit.nodes()) : FlowText.of(written));
        if (fault instanceof Fault.Restart restart && !keepsState.orElse(true)) {
            fault = new Fault.Restart(restart.nodes(), false);
            text += ", state lost";
        }
        Duration delay = Postponement.delayOfRoundTrips(values.get(Postponement.ROUND_TRIPS), scope.roundTrip());
        Duration at = values.get(AT)
                .map(planned -> planned.plus(scope.delayWithinRun(planned, delay, mapping.place())))
                .orElse(Duration.ZERO);
        if (lasting.isPresent() && scope.isAfterEnd(at.plus(lasting.get()))) {
            scope.diagnostics()
                    .warning(
                            mapping.valuePlace(FOR.name()),
                            (scope.mayGoOn() ? "the run may stop " : "the run stops ")
                                    + ValueTypes.text(scope.end().orElseThrow().minus(at))
                                    + " after this fault begins");
        }
        Entry entry = new Entry(
                at,
                lasting,
                fault,
                values.get(MAY_BE_IDLE),
                text,
                condition.map(check -> check),
                values.get(RANDOM).orElse(false),
                values.get(WAIT_FOR_SEND).orElse(Duration.ZERO));
        return Optional.of(values.get(ADDED).orElse(false) ? entry.asAdded() : entry);
    }

    private static boolean mayTakeDown(Fault fault, Target nodes) {
        return fault.kind().takesDown() && mayMeet(fault.targets().getFirst(), nodes);
    }

    /// Reports a missing fault, unless an unknown key has been reported that may be its misspelt name.
    private Optional<Entry> nothing(Tree.Mapping mapping, Scope scope) {
        ImmutableList<String> declared =
                Parameters.of(AT, when, FOR).and(DETAILS).names();
        return declared.containsAll(mapping.entries().keySet())
                ? scope.refuse(
                        mapping.place(),
                        "missing fault type. Available: "
                                + String.join(", ", new Parameters(ImmutableList.copyOf(WHAT)).names()) + ".")
                : Optional.empty();
    }

    @Override
    public Optional<FaultSchedule> read(Tree tree, Scope scope) {
        if (tree instanceof Tree.Listing listing) {
            Iterables.filter(listing.items(), Tree.Mapping.class).forEach(fault -> replaceMissingNode(fault, scope));
        }
        Optional<ImmutableList<Entry>> entries = faults.read(tree, scope);
        entries.ifPresent(all -> refuseIdle(all, (Tree.Listing) tree, scope));
        return entries.map(FaultSchedule::new);
    }

    private static void replaceMissingNode(Tree.Mapping fault, Scope scope) {
        for (Parameter<?> kind : WHAT) {
            if (fault.text(kind.name())
                    .filter(name -> TargetType.isUnknown(name, scope))
                    .isPresent()) {
                fault.value(ELSE.name()).ifPresent(other -> fault.put(kind.name(), fault.keyPlace(kind.name()), other));
            }
        }
    }

    private static void refuseIdle(ImmutableList<Entry> entries, Tree.Listing listing, Scope scope) {
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i).fault() instanceof Fault.Restart restart) {
                refuseIdle(
                        restart,
                        entries.get(i),
                        entries,
                        (Tree.Mapping) listing.items().get(i),
                        scope);
            }
        }
    }

    /// Reports a restart of nodes that cannot be down.
    private static void refuseIdle(
            Fault.Restart restart, Entry entry, ImmutableList<Entry> all, Tree.Mapping mapping, Scope scope) {
        if (entry.mayBeIdle()) {
            return;
        }
        SourceRange place = mapping.valuePlace(FaultKind.RESTART.toString());
        if (restart.nodes() instanceof Target.Holders holders) {
            scope.refuse(
                    place, "a crashed node has no role such as '" + holders.role() + "'. Did you mean 'last-crashed'?");
        } else if (all.stream()
                .noneMatch(earlier -> (entry.when().isPresent() || earlier.at().compareTo(entry.at()) <= 0)
                        && mayTakeDown(earlier.fault(), restart.nodes()))) {
            scope.refuse(
                    place,
                    "none of these nodes has crashed before "
                            + (entry.when().isPresent() ? "this restart" : ValueTypes.text(entry.at())));
        }
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return faults.schema();
    }
}
