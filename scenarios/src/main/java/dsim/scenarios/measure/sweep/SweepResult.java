package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.MetricDefinition;
import dsim.document.Status;
import dsim.scenarios.model.MetricPart;
import dsim.scenarios.run.seeds.Outcomes;
import dsim.scenarios.run.seeds.RunSummary;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The result of a sweep. It depends only on the plan, unless the sweep was interrupted.
///
/// @param plan the planned runs
/// @param runs the runs of each point, in the order of the seeds
/// @param isComplete whether all required runs have finished
public record SweepResult(SweepPlan plan, ImmutableList<ImmutableList<RunSummary>> runs, boolean isComplete) {

    /// The number of runs with an outcome.
    public long count(Status outcome) {
        return runs.stream()
                .flatMap(ImmutableList::stream)
                .filter(run -> run.outcome() == outcome)
                .count();
    }

    /// The number of runs.
    public long count() {
        return runs.stream().mapToLong(ImmutableList::size).sum();
    }

    /// The verdict of the sweep. An interrupted sweep is inconclusive, unless one of its runs has failed.
    public Status outcome() {
        Status soFar = outcomeOfFinishedRuns();
        return isComplete || soFar == Status.FAIL ? soFar : Status.INCONCLUSIVE;
    }

    /// The worst verdict of any point, except that a control may be vacuous.
    Status outcomeOfFinishedRuns() {
        return Stream.of(Status.FAIL, Status.VACUOUS)
                .filter(verdict -> firstPointWith(verdict).isPresent())
                .findFirst()
                .orElse(count() == 0 ? Status.VACUOUS : Status.PASS);
    }

    /// The index of the first point with a verdict. A point that an interrupted sweep has not reached has none.
    OptionalInt firstPointWith(Status verdict) {
        return IntStream.range(0, runs.size())
                .filter(point -> verdict != Status.VACUOUS || !isControl(point))
                .filter(point -> !runs.get(point).isEmpty() && outcomesAt(point).verdict(demandAt(point)) == verdict)
                .findFirst();
    }

    /// Whether a fault is switched off at a point, for comparison with a point at which all faults are meant to act.
    /// That point must test the control's other faults, because they may depend on the missing fault, as a restart
    /// depends on a crash.
    boolean isControl(int point) {
        return plan.points().get(point).hasFaultOfZero()
                && IntStream.range(0, runs.size())
                        .anyMatch(other -> !runs.get(other).isEmpty()
                                && !plan.points().get(other).hasFaultOfZero()
                                && plan.points()
                                        .get(point)
                                        .hasOnlyFaultsOf(plan.points().get(other)));
    }

    /// Describes the first part under `measure` that no run has, although the runs have measured its metric.
    public Optional<String> unknownPart() {
        Set<String> names = new TreeSet<>();
        runs.forEach(point -> point.forEach(run -> names.addAll(run.metrics().keySet())));
        for (MetricDefinition measure : plan.points().getFirst().scenario().measures()) {
            if (measure.metric() instanceof MetricPart part && !names.contains(measure.name())) {
                String prefix = part.whole().name() + ".";
                List<String> parts = names.stream()
                        .filter(name -> name.startsWith(prefix))
                        .map(name -> name.substring(prefix.length()))
                        .toList();
                if (!parts.isEmpty() || names.contains(part.whole().name())) {
                    return Optional.of(part.absenceAmong(parts));
                }
            }
        }
        return Optional.empty();
    }

    Outcomes.Demand demandAt(int point) {
        return Outcomes.Demand.ofSample(plan.points().get(point).scenario());
    }

    Outcomes outcomesAt(int point) {
        return Outcomes.of(runs.get(point));
    }

    Outcomes outcomes() {
        return Outcomes.of(runs.stream().flatMap(List::stream).toList());
    }
}
