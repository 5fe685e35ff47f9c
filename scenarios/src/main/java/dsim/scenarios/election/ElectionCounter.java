package dsim.scenarios.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.math.LongMath;
import dsim.actor.Address;
import dsim.algorithm.SharedAggregates;
import dsim.check.Condition;
import dsim.check.RoleTracker;
import dsim.document.Numbers;
import dsim.network.DropReason;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunStoppedException;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts the election of one run: from the leader's first crash until the next fault begins or ends. Faults in the instant of the crash belong
 * to the crash. If no leader crashes, the count covers the whole run.
 *
 * <p>Once the nodes agree, a further election with a cause of its own ends the count too: a latecomer starts, or a lost probe raises a false alarm.
 */
final class ElectionCounter {
    private static final int MESSAGE_LIMIT_MIN = 5_000;

    private final Electors electors;
    private final ImmutableSet<Address> nodes;
    private final boolean awaitsCrash;
    private final SharedAggregates shared;
    private final RoleTracker leaders;
    private final Condition agreed;
    private final Predicate<TraceEvent> isOfElection;

    private final Set<Address> started = new HashSet<>();
    private final Set<Address> live = new HashSet<>();
    private final Multiset<String> counted = LinkedHashMultiset.create();
    private final Multiset<String> others = LinkedHashMultiset.create();
    private OptionalLong crashNanos = OptionalLong.empty();
    private int leadersAtCrash;
    private long lastStartNanos;
    private long nowNanos;
    private boolean hasRecognizedMessage;
    private int messagesSinceChange;
    private boolean hasLostProbe;
    private Optional<Double> secondsToAgree = Optional.empty();
    private Optional<ElectionCount> beforeFalseAlarm = Optional.empty();
    private Optional<ElectionCount> finished = Optional.empty();

    /**
     * Creates the counter of a run.
     *
     * @param awaitsCrash false to count the whole run even if a leader crashes
     */
    ElectionCounter(Scenario scenario, boolean awaitsCrash) {
        this.electors = Electors.of(scenario);
        this.nodes = electors.nodes();
        this.awaitsCrash = awaitsCrash;
        this.shared = new SharedAggregates(config -> scenario.algorithms().stream()
                .filter(algorithm -> algorithm.config().equals(config))
                .flatMap(algorithm -> scenario.deployment(algorithm).groups().stream())
                .toList());
        this.leaders = shared.of(electors.role().tracker());
        this.agreed =
                electors.agreement().map(check -> condition(check, scenario)).orElseGet(this::oneLeader);
        this.isOfElection = CountingRule.of(electors).filter(electors, shared);
    }

    private <C extends Record> Condition condition(Check<C> check, Scenario scenario) {
        return check.condition(scenario.deployment(check.algorithm()), shared);
    }

    private Condition oneLeader() {
        return Condition.reading(
                leaders,
                role -> role.holders().size() == 1,
                role -> role.holders().size() + " nodes lead",
                role -> Optional.empty());
    }

    /** The listeners of the run, in the order in which they must receive each event. */
    ImmutableList<TraceSink> sinks() {
        return ImmutableList.<TraceSink>builder()
                .add(this::beforeEvent)
                .addAll(shared.all())
                .add(agreed)
                .add(this::afterEvent)
                .build();
    }

    private void beforeEvent(TraceEvent event) {
        if (!isFinished() && event.timeNanos() > nowNanos) {
            onEndOfInstant();
            nowNanos = event.timeNanos();
        }
        if (!isFinished() && crashNanos.isPresent() && nowNanos > crashNanos.getAsLong() && endsCount(event)) {
            finished = Optional.of(count());
        }
        switch (event.kind()) {
            case DROP -> hasLostProbe |= hasElected() && isLostProbe(event);
            case START -> onStart(event.node());
            case CRASH -> onCrash(event.node());
            default -> {}
        }
    }

    /** A node restarts or resumes before the event that ends its fault. */
    private boolean endsCount(TraceEvent event) {
        return switch (event.kind()) {
            case FAULT, FAULT_END, RESUME -> true;
            case START -> started.contains(event.node()) || hasElected() && nodes.contains(event.node());
            default -> false;
        };
    }

    private boolean hasElected() {
        return crashNanos.isPresent() && secondsToAgree.isPresent() && !counted.isEmpty();
    }

    private boolean isLostProbe(TraceEvent drop) {
        return drop.reason().equals(DropReason.LOSS.toString()) && others.contains(MessageTypes.nameOf(drop.subject()));
    }

    private void onStart(Address node) {
        if (!nodes.contains(node)) {
            return;
        }
        live.add(node);
        messagesSinceChange = 0;
        if (started.add(node) && crashNanos.isEmpty()) {
            lastStartNanos = nowNanos;
            secondsToAgree = Optional.empty();
        }
    }

    private void onCrash(Address node) {
        live.remove(node);
        messagesSinceChange = 0;
        if (awaitsCrash && crashNanos.isEmpty() && leaders.holders().contains(node)) {
            crashNanos = OptionalLong.of(nowNanos);
            leadersAtCrash = leaders.holders().size();
            secondsToAgree = Optional.empty();
            counted.clear();
            others.clear();
        }
    }

    private void afterEvent(TraceEvent event) {
        if (event.kind() == Kind.SEND) {
            boolean counts = isOfElection.test(event);
            hasRecognizedMessage |= counts;
            (counts ? counted : others).add(MessageTypes.nameOf(event.subject()));
            if (counts && electors.hasPrograms()) {
                checkLimit();
            }
        }
    }

    /** An election may grow exponentially, and programs would need hours to reach the limit of events. Even a careless Bully stays below n³. */
    private void checkLimit() {
        long limit = Math.max(MESSAGE_LIMIT_MIN, LongMath.pow(nodes.size(), 3));
        if (++messagesSinceChange == limit) {
            throw new RunStoppedException(
                    "dsim stopped an election after " + Numbers.counted(limit, "message") + ". Try smaller --sizes");
        }
    }

    /** Within an instant, the nodes may seem to agree just because a node has not yet reported its new state. */
    private void onEndOfInstant() {
        if (secondsToAgree.isEmpty() && isAgreed()) {
            secondsToAgree = Optional.of((nowNanos - crashNanos.orElse(lastStartNanos)) / 1e9);
        }
        if (hasLostProbe && isAgreed()) {
            beforeFalseAlarm = Optional.of(count());
        } else if (hasLostProbe) {
            finished = beforeFalseAlarm;
        }
    }

    private boolean isAgreed() {
        return !lacksLeader() && agreed.holds() && !agreed.isVacuous();
    }

    /** A user's own check may accept nodes that all follow a dead leader. Programs, however, may agree and then exit. */
    private boolean lacksLeader() {
        return leaders.holders().isEmpty() && !electors.hasPrograms();
    }

    private String objection() {
        if (lacksLeader()) {
            return "no node leads";
        }
        return agreed.explanation() + (agreed.holds() && !agreed.advice().isEmpty() ? ". " + agreed.advice() : "");
    }

    /** Whether the run has sent any election message, even outside the counted period. */
    boolean hasRecognizedMessage() {
        return hasRecognizedMessage;
    }

    /** Whether the count has ended before the run. */
    boolean isFinished() {
        return finished.isPresent();
    }

    /** The count of a run that has ended. */
    ElectionCount result() {
        if (!isFinished()) {
            onEndOfInstant();
        }
        return finished.orElseGet(this::count);
    }

    private ElectionCount count() {
        return new ElectionCount(
                leadersAtCrash,
                live.size(),
                ImmutableMultiset.copyOf(counted),
                ImmutableMultiset.copyOf(others),
                secondsToAgree,
                isAgreed() ? Optional.empty() : Optional.of(objection()));
    }
}
