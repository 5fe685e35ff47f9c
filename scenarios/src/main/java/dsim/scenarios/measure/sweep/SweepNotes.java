package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import dsim.algorithm.MetricDefinition;
import dsim.check.ClientRequest;
import dsim.check.Requests;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.reports.stats.MeanInterval;
import dsim.scenarios.measure.election.StarterNote;
import dsim.scenarios.measure.sweep.SweepReport.Point;
import dsim.scenarios.model.RunMetrics;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.Stop;
import dsim.scenarios.run.seeds.RunSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says how the intervals of a sweep were computed, and what its means do not show.
final class SweepNotes {

    private static final int POINTS_MAX = 3;

    private SweepNotes() {}

    static Paragraphs of(SweepPlan plan, List<Point> points, List<String> metrics) {
        ImmutableList.Builder<String> notes = ImmutableList.builder();
        notes.add(
                "The same seeds are used at each point (common random numbers). Differences between points are taken seed by"
                        + " seed. ± and (A to B) are 95 % intervals; they cannot allow for a kind of run that no seed has produced.");
        SetMultimap<MeanInterval.Method, String> methods =
                MultimapBuilder.treeKeys().linkedHashSetValues().build();
        for (String metric : metrics) {
            points.forEach(point -> point.mean(metric).ifPresent(mean -> methods.put(mean.method(), metric)));
            Optional.of(missing(plan, points, List.of(metric)))
                    .filter(note -> !note.isEmpty())
                    .ifPresent(notes::add);
        }
        methods.asMap()
                .forEach((method, names) -> notes.add(String.join(", ", names) + ": " + method.description() + "."));
        plan.target().ifPresent(target -> {
            long wide = points.stream()
                    .filter(point -> point.mean(target.metric())
                            .filter(target.rule()::isMetBy)
                            .isEmpty())
                    .count();
            if (wide > 0) {
                notes.add("The seeds ended before " + target.metric() + " had the width of --until-width, at "
                        + Numbers.counted(wide, "point") + ".");
            }
        });
        plan.points().stream()
                .flatMap(point -> point.scenario().groups().stream())
                .flatMap(group ->
                        group.algorithm().sameForAllSeeds(group.program().config()).stream())
                .distinct()
                .forEach(notes::add);
        if (Stream.of(ClientRequest.Outcome.values()).anyMatch(outcome -> requests(points, outcome) > 0)) {
            notes.add("Client requests of all runs: " + Requests.summary(outcome -> requests(points, outcome)) + ".");
        }
        return new Paragraphs("notes", "Notes", notes.build());
    }

    /// Names the metrics under `measure` that the short answer lacks, because only some of the reported metrics fit.
    static String leftOut(Scenario scenario, ShownMetrics shown, List<Point> points) {
        List<String> wanted = scenario.measures().stream()
                .map(MetricDefinition::name)
                .distinct()
                .toList();
        String further = wanted.stream()
                .filter(name -> shown.all().contains(name) && !shown.brief().contains(name))
                .collect(Collectors.joining(", "));
        String absent = wanted.stream()
                .filter(name ->
                        !shown.all().contains(name) && doubting(name, points).isEmpty())
                .collect(Collectors.joining(", "));
        return ((further.isEmpty() ? "" : "The short answer leaves out " + further + "; see --details. ")
                        + (absent.isEmpty() ? "" : "No run has a value for " + absent + "."))
                .strip();
    }

    /// Gives the doubt in place of the first missing mean that the scenario asks for, or that other runs have a value
    /// for.
    static String withheld(Scenario scenario, List<Point> points) {
        Stream<String> measured =
                points.stream().flatMap(point -> point.runs().stream()).flatMap(run -> run.metrics().keySet().stream());
        return Stream.concat(scenario.measures().stream().map(MetricDefinition::name), measured)
                .distinct()
                .flatMap(name -> doubting(name, points)
                        .map(run -> "There is no mean of " + name + " where a run is in doubt. With seed " + run.seed()
                                + ", " + run.doubtAbout(name).orElseThrow() + ".")
                        .stream())
                .findFirst()
                .orElse("");
    }

    private static Optional<RunSummary> doubting(String metric, List<Point> points) {
        return points.stream()
                .flatMap(point -> point.runs().stream())
                .filter(run ->
                        !run.withheld().isEmpty() && run.doubtAbout(metric).isPresent())
                .findFirst();
    }

    /// Names the starter of the elections; empty if the user varies the requests, so that the table shows them. If a
    /// run has further elections, the means are not one starter's cost, so only a change of the starter is named.
    static String starter(SweepPlan plan, List<Point> points) {
        SweepPoint first = plan.points().getFirst();
        if (first.values().keySet().stream().anyMatch(path -> path.startsWith("workload"))) {
            return "";
        }
        SweepLabels labels = new SweepLabels(plan);
        Map<String, Optional<String>> starters = new LinkedHashMap<>();
        plan.points()
                .forEach(point ->
                        starters.put(labels.phrase(point.values()), StarterNote.plannedStarter(point.scenario())));
        boolean hasOneElection = points.stream()
                .allMatch(point -> point.runs().stream()
                        .allMatch(run -> run.value("election.count").orElse(0) == 1));
        boolean changes = starters.values().stream().distinct().count() > 1;
        return hasOneElection || changes ? StarterNote.of(starters, first.scenario()) : "";
    }

    /// Whether a mean has no interval only because it rests on too few runs.
    static boolean lacksSeeds(MeanInterval mean) {
        return mean.method() == MeanInterval.Method.FEW_RUNS || mean.method() == MeanInterval.Method.FEW_EXCEPTIONS;
    }

    /// Names the first point whose runs stop before all nodes have started; empty if there is none.
    static String lateNodes(SweepPlan plan) {
        for (SweepPoint point : plan.points()) {
            Scenario scenario = point.scenario();
            long late = scenario.stop()
                    .latest()
                    .or(scenario.stop()::at)
                    .map(end -> scenario.nodesStartingAfter(end))
                    .orElse(0L);
            if (late > 0) {
                return (plan.points().size() == 1
                                ? "The"
                                : "With " + new SweepLabels(plan).phrase(point.values()) + ", the")
                        + " runs stop before "
                        + Numbers.counted(late, "node")
                        + " can start, so they measure a smaller system. Choose a later stop.at.";
            }
        }
        return "";
    }

    /// Says how many runs have reached `stop.at-most`; empty if there are none.
    static String neverQuiet(List<Point> points) {
        long count = 0;
        for (Point at : points) {
            Stop stop = at.point().scenario().stop();
            count += at.runs().stream()
                    .filter(run -> stop.at().isEmpty() && !stop.mayOutlast(Duration.ofNanos(run.virtualNanos())))
                    .count();
        }
        return count == 0
                ? ""
                : "In " + Numbers.counted(count, "run") + ", the nodes were not quiet at stop.at-most, so the numbers"
                        + " depend on that time limit. Raise it, or choose an end, as in --set stop.at=30s.";
    }

    /// Says how many runs `done-between` has extended, and at which points; empty if there are none.
    static String extended(SweepPlan plan, List<Point> points) {
        long count = points.stream().mapToLong(Point::extended).sum();
        if (count == 0) {
            return "";
        }
        SweepLabels labels = new SweepLabels(plan);
        List<String> byPoint = points.stream()
                .filter(at -> points.size() > 1 && at.extended() > 0)
                .map(at -> Numbers.grouped(at.extended()) + " with "
                        + labels.phrase(at.point().values()))
                .toList();
        return Numbers.counted(count, "run") + (count == 1 ? " was" : " were")
                + " extended, because the nodes were not done"
                + (byPoint.isEmpty() || byPoint.size() > POINTS_MAX ? "" : ": " + String.join(", ", byPoint)) + ".";
    }

    /// Says at which points some metrics have no value in some runs; empty if they always have one.
    static String missing(SweepPlan plan, List<Point> points, List<String> metrics) {
        SweepLabels labels = new SweepLabels(plan);
        List<String> sentences = new ArrayList<>();
        for (String metric : metrics) {
            List<Point> lacking =
                    points.stream().filter(point -> missing(point, metric) > 0).toList();
            if (!lacking.isEmpty()) {
                sentences.add(lacking.stream()
                                .limit(POINTS_MAX)
                                .map(point -> Numbers.grouped(missing(point, metric)) + " of "
                                        + Numbers.counted(point.runs().size(), "run")
                                        + (points.size() == 1
                                                ? ""
                                                : " with "
                                                        + labels.phrase(
                                                                point.point().values())))
                                .collect(Collectors.joining(", ", metric + " has no value in ", ""))
                        + (lacking.size() > POINTS_MAX
                                ? ", and at " + Numbers.counted(lacking.size() - POINTS_MAX, "more point")
                                : "")
                        + ".");
            }
        }
        return sentences.isEmpty()
                ? ""
                : String.join(" ", sentences)
                        + " A mean leaves such runs out, so it is biased: if they stop before the value is known, give them more time with stop.at.";
    }

    private static int missing(Point point, String metric) {
        return point.runs().size() - point.values().getOrDefault(metric, new double[0]).length;
    }

    private static long requests(List<Point> points, ClientRequest.Outcome outcome) {
        return points.stream()
                .flatMap(point -> point.runs().stream())
                .mapToLong(run -> run.metrics()
                        .getOrDefault(RunMetrics.nameOf(outcome), 0.0)
                        .longValue())
                .sum();
    }
}
