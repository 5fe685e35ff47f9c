package dsim.scenarios.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithm.SharedAggregates;
import dsim.check.Condition;
import dsim.check.RoleTracker;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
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
 */
final class ElectionCounter {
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
    private Optional<ElectionCount.Agreement> agreement = Optional.empty();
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
        if (finished.isPresent()) {
            return;
        }
        if (event.timeNanos() > nowNanos) {
            onEndOfInstant();
            nowNanos = event.timeNanos();
        }
        if (crashNanos.isPresent() && nowNanos > crashNanos.getAsLong() && beginsOrEndsFault(event)) {
            finished = Optional.of(count(nowNanos));
            return;
        }
        switch (event.kind()) {
            case START -> onStart(event.node());
            case CRASH -> onCrash(event.node());
            default -> {}
        }
    }

    /** A node restarts or resumes before the event that ends its fault. */
    private boolean beginsOrEndsFault(TraceEvent event) {
        return switch (event.kind()) {
            case FAULT, FAULT_END, RESUME -> true;
            case START -> started.contains(event.node());
            default -> false;
        };
    }

    private void onStart(Address node) {
        if (!nodes.contains(node)) {
            return;
        }
        live.add(node);
        if (started.add(node) && crashNanos.isEmpty()) {
            lastStartNanos = nowNanos;
            agreement = Optional.empty();
        }
    }

    private void onCrash(Address node) {
        live.remove(node);
        if (awaitsCrash && crashNanos.isEmpty() && leaders.holders().contains(node)) {
            crashNanos = OptionalLong.of(nowNanos);
            leadersAtCrash = leaders.holders().size();
            agreement = Optional.empty();
            counted.clear();
            others.clear();
        }
    }

    private void afterEvent(TraceEvent event) {
        if (event.kind() == Kind.SEND) {
            boolean counts = isOfElection.test(event);
            hasRecognizedMessage |= counts;
            (counts ? counted : others).add(MessageTypes.nameOf(event.subject()));
        }
    }

    /** Within an instant, the nodes may seem to agree just because a node has not yet reported its new state. */
    private void onEndOfInstant() {
        if (agreement.isEmpty() && isAgreed()) {
            double seconds = (nowNanos - crashNanos.orElse(lastStartNanos)) / 1e9;
            agreement = Optional.of(new ElectionCount.Agreement(seconds, counted.size()));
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

    /** The count of a run that has ended. A count that an exception or a limit has cut short is incomplete, and so has no agreement. */
    ElectionCount result(RunResult run) {
        if (finished.isPresent()) {
            return finished.get();
        }
        boolean isAborted = run.verdicts().size() > run.scenario().claims().size();
        if (isAborted) {
            agreement = Optional.empty();
            return count(
                    run.virtualNanos(),
                    Optional.of(Iterables.getLast(run.verdicts()).explanation()));
        }
        onEndOfInstant();
        return count(run.virtualNanos());
    }

    private ElectionCount count(long untilNanos) {
        return count(untilNanos, isAgreed() ? Optional.empty() : Optional.of(objection()));
    }

    private ElectionCount count(long untilNanos, Optional<String> objection) {
        return new ElectionCount(
                leadersAtCrash,
                crashNanos.orElse(0),
                untilNanos,
                live.size(),
                ImmutableMultiset.copyOf(counted),
                ImmutableMultiset.copyOf(others),
                agreement,
                objection);
    }
}
