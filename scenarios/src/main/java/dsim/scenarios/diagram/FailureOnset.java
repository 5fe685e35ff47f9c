package dsim.scenarios.diagram;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.algorithm.SharedAggregates;
import dsim.check.Condition;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Finds when the condition of a failed check last became false. The checks {@code finally} and {@code eventually} fail only at the
 * end or at a deadline, which may be long afterwards. This class follows its own copies of their conditions, so it cannot change a
 * verdict, and only runs that are drawn pay for it.
 */
final class FailureOnset {

    /** Evaluating a condition may visit every node. After so many visits, the conditions are no longer followed. */
    private static final long VISITS_MAX = 2_000_000;

    /** The course of one condition, with times in nanoseconds. */
    private static final class Course {
        private final Condition condition;

        /** When the condition became false. Until it has been true, each new reason why it is false counts as well. */
        private final NavigableSet<Long> onsets = new TreeSet<>();

        private boolean isTrue;
        private boolean hasBeenTrue;
        private String reason = "";

        Course(Condition condition) {
            this.condition = condition;
        }

        void evaluate(long nanos) {
            boolean wasTrue = isTrue;
            String oldReason = reason;
            isTrue = condition.holds();
            hasBeenTrue |= isTrue && !condition.isVacuous();
            reason = hasBeenTrue ? "" : condition.explanation();
            if (!isTrue && (wasTrue || !reason.equals(oldReason))) {
                onsets.add(nanos);
            }
        }
    }

    /** The courses by the position of their check among the claims, which is also the position of its verdict. */
    private final Map<Integer, Course> courses = new LinkedHashMap<>();

    private final ListMultimap<TraceEvent.Kind, TraceSink> sinks = ArrayListMultimap.create();
    private long evaluationsLeft;

    /** The instant of the last event that the conditions have received. */
    private long nowNanos;

    /** Follows the checks of a scenario from now on. */
    void listenTo(Scenario written) {
        Scenario scenario = written.withDrawnFaults().withDrawnRequests();
        SharedAggregates shared = new SharedAggregates(config -> scenario.algorithms().stream()
                .filter(algorithm -> algorithm.config().equals(config))
                .flatMap(algorithm -> scenario.deployment(algorithm).groups().stream())
                .toList());
        for (int i = 0; i < scenario.claims().size(); i++) {
            ExpectationSpec claim = scenario.claims().get(i);
            if (claim instanceof ExpectationSpec.Finally last) {
                courses.put(i, course(last.check(), scenario, shared));
            } else if (claim instanceof ExpectationSpec.Eventually eventually) {
                courses.put(i, course(eventually.check().after(eventually.after()), scenario, shared));
            }
        }
        shared.all().forEach(this::subscribe);
        courses.values().forEach(course -> subscribe(course.condition));
        evaluationsLeft = VISITS_MAX
                / Math.max(20, scenario.groups().stream().mapToLong(Group::size).sum());
    }

    private static <C extends Record> Course course(Check<C> check, Scenario scenario, SharedAggregates shared) {
        return new Course(check.condition(scenario.deployment(check.algorithm()), shared));
    }

    private void subscribe(TraceSink sink) {
        sink.kinds().forEach(kind -> sinks.put(kind, sink));
    }

    void on(TraceEvent event) {
        if (evaluationsLeft > 0 && sinks.containsKey(event.kind())) {
            if (event.timeNanos() > nowNanos) { // a state between the events of one instant does not count
                evaluate();
                evaluationsLeft--;
                nowNanos = event.timeNanos();
            }
            sinks.get(event.kind()).forEach(sink -> sink.on(event));
        }
    }

    private void evaluate() {
        courses.values().forEach(course -> course.evaluate(nowNanos));
    }

    /** When the condition of the run's first failed check last became false. Empty unless that is known, and before the failure. */
    Optional<Long> of(RunResult result) {
        return FailureStory.firstFailure(result)
                .filter(failure -> evaluationsLeft > 0 || failure.atNanos() < nowNanos)
                .flatMap(failure -> {
                    evaluate();
                    return Optional.ofNullable(courses.get(result.verdicts().indexOf(failure)))
                            .map(course -> course.onsets.floor(failure.atNanos()))
                            .filter(nanos -> nanos < failure.atNanos());
                });
    }
}
