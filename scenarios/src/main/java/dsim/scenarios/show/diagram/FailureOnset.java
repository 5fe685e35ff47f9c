package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.algorithm.SharedAggregates;
import dsim.check.Condition;
import dsim.check.Verdict;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds when the condition of a failed check last became false. The checks `finally` and `eventually` fail only at the
/// end or at a deadline, which may be long afterwards. During the run, this class only stores the events that their
/// conditions read. If a check has failed, it replays these events to a copy of that check's condition. So a passing
/// run evaluates nothing twice.
final class FailureOnset {

    /// Evaluating a condition may visit every node. So the number of stored events times the number of nodes is
    /// limited.
    private static final long VISITS_MAX = 2_000_000;

    /// Limits the memory in runs with few nodes.
    private static final long EVENTS_MAX = 100_000;

    /// A copy of a check's condition, with its own aggregates.
    private static final class Course {
        private final Condition condition;
        private final List<TraceSink> sinks;

        /// When the condition last became false. Until it has been true, each new reason why it is false counts as
        /// well.
        private Optional<Long> onsetNanos = Optional.empty();

        private int replayed;
        private boolean isTrue;
        private boolean hasBeenTrue;
        private String reason = "";

        <C extends Record> Course(Check<C> check, Scenario scenario) {
            SharedAggregates shared = new SharedAggregates(config -> scenario.algorithms().stream()
                    .filter(algorithm -> algorithm.config().equals(config))
                    .flatMap(algorithm -> scenario.deployment(algorithm).groups().stream())
                    .toList());
            condition = check.condition(scenario.deployment(check.algorithm()), shared);
            sinks = ImmutableList.copyOf(Iterables.concat(shared.all(), ImmutableList.of(condition)));
        }

        /// Replays the events up to a failure, unless an earlier call has done so, and returns the onset.
        Optional<Long> onsetBefore(long failureNanos, List<TraceEvent> events) {
            while (replayed < events.size() && events.get(replayed).timeNanos() <= failureNanos) {
                TraceEvent event = events.get(replayed++);
                sinks.stream()
                        .filter(sink -> sink.kinds().contains(event.kind()))
                        .forEach(sink -> sink.on(event));
                // A state between the events of one instant does not count.
                if (replayed == events.size() || events.get(replayed).timeNanos() > event.timeNanos()) {
                    evaluate(event.timeNanos());
                }
            }
            return onsetNanos.filter(nanos -> nanos < failureNanos);
        }

        private void evaluate(long nanos) {
            boolean wasTrue = isTrue;
            String oldReason = reason;
            isTrue = condition.holds();
            hasBeenTrue |= isTrue && !condition.isVacuous();
            reason = hasBeenTrue ? "" : condition.explanation();
            if (isTrue) {
                onsetNanos = Optional.empty();
            } else if (wasTrue || !reason.equals(oldReason)) {
                onsetNanos = Optional.of(nanos);
            }
        }
    }

    /// The courses by the position of their check among the claims, which is also the position of its verdict.
    private final Map<Integer, Course> courses = new HashMap<>();

    private final Set<TraceEvent.Kind> kinds = new HashSet<>();
    private final List<TraceEvent> events = new ArrayList<>();
    private long capacity;

    /// Stores the events for the checks of a scenario from now on.
    void listenTo(Scenario written) {
        Scenario scenario = written.withDrawnFaults().withDrawnRequests();
        for (int i = 0; i < scenario.claims().size(); i++) {
            ExpectationSpec claim = scenario.claims().get(i);
            if (claim.isGoal()) {
                Check<?> check = claim.judgedCheck().orElseThrow();
                courses.put(
                        i,
                        new Course(claim.trigger().<Check<?>>map(check::after).orElse(check), scenario));
            }
        }
        courses.values().forEach(course -> course.sinks.forEach(sink -> kinds.addAll(sink.kinds())));
        long nodes = scenario.groups().stream().mapToLong(Group::size).sum();
        capacity = Math.min(EVENTS_MAX, VISITS_MAX / Math.max(1, nodes));
    }

    void on(TraceEvent event) {
        if (events.size() < capacity && kinds.contains(event.kind())) {
            events.add(event.copy());
        }
    }

    /// When the condition of the run's first failed check last became false. Empty unless that is known, and before the
    /// failure.
    Optional<Long> of(RunResult result) {
        return FailureStory.firstFailure(result)
                .filter(this::hasAllEventsUpTo)
                .flatMap(failure -> Optional.ofNullable(
                                courses.get(result.verdicts().indexOf(failure)))
                        .flatMap(course -> course.onsetBefore(failure.atNanos(), events)));
    }

    private boolean hasAllEventsUpTo(Verdict failure) {
        return events.size() < capacity
                || (!events.isEmpty() && events.getLast().timeNanos() > failure.atNanos());
    }
}
