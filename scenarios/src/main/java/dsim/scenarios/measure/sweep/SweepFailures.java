package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimaps;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Command;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.scenarios.measure.sweep.SweepReport.Run;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.seeds.RunOutcome;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.run.seeds.RunWarnings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/// The runs of a sweep that did not pass, each with the command that reproduces it. Programs get all of them. People
/// get many of them in groups: the runs of one point that failed the same checks.
///
/// @param command creates the command line of a single run from its seed and values
record SweepFailures(SweepPlan plan, BiFunction<String, List<String>, Command> command) {

    private static final int LISTED_MAX = 10;
    private static final int SEEDS_MAX = 5;
    private static final int REPEATED_EVENTS_MAX = 100_000;

    List<Section> sections(List<Run> runs, Status outcome) {
        List<Run> failures = runs.stream()
                .filter(run -> run.summary().outcome() != Status.PASS)
                .toList();
        boolean isShown = outcome != Status.PASS;
        String title = isShown ? "Runs that did not pass" : "";
        List<Section> sections = new ArrayList<>(
                isShown && failures.size() > LISTED_MAX
                        ? List.of(each(failures, ""), grouped(failures))
                        : List.of(each(failures, title)));
        warnings(runs).ifPresent(sections::add);
        worstPlan(runs)
                .ifPresent(run -> sections.add(PlannedFaultsOnly.field(
                        run.summary().withoutRandomFaults().getFirst(), replay(run))));
        return sections;
    }

    /// The first run that has failed only without its random faults, or else the first run that was vacuous without
    /// them.
    private static Optional<Run> worstPlan(List<Run> runs) {
        return runs.stream()
                .filter(run -> run.summary().isDecidedByPlan())
                .min(Comparator.comparing(run -> run.summary().countsAs()));
    }

    /// The command that repeats a plan without its random faults, if that plan has the verdict of the whole sweep.
    ImmutableList<Command> next(List<Run> runs, Status outcome) {
        return worstPlan(runs)
                .filter(run -> run.summary().outcome() == outcome)
                .map(run -> ImmutableList.of(replay(run)))
                .orElse(ImmutableList.of());
    }

    /// The most frequent warnings of the runs; empty if there are none.
    static Optional<Section> warnings(List<Run> runs) {
        ImmutableList<String> warnings =
                RunWarnings.of(runs.stream().map(run -> run.summary().warnings()));
        return warnings.isEmpty() ? Optional.empty() : Optional.of(new Paragraphs("runWarnings", "Warnings", warnings));
    }

    /// Adds the first failed run to an answer, or else the first vacuous run.
    Answer withFirst(Answer answer, List<Run> runs) {
        Optional<Run> first = runs.stream()
                .filter(run -> run.summary().outcome() != Status.PASS)
                .min(Comparator.comparing(run -> run.summary().countsAs()));
        Answer listed = answer.showing(each(first.stream().toList(), "The first run that did not pass"));
        return first.map(run -> explanation(decisive(run), run.summary()))
                .filter(sentences -> !sentences.isEmpty())
                .map(sentences -> listed.showing(new Paragraphs("", "In that run", sentences)))
                .orElse(listed);
    }

    private static Scenario decisive(Run run) {
        SweepPoint point = run.at().point();
        return run.summary().isDecidedByPlan() ? point.alone().in(point.scenario()) : point.scenario();
    }

    /// The sentences of the algorithms about a failed run. A summary lacks them, so the run is repeated if it is short.
    static ImmutableList<String> explanation(Scenario scenario, RunSummary run) {
        boolean isShort = !scenario.hasPrograms()
                && run.events() <= REPEATED_EVENTS_MAX
                && !hasFailed(run, ScenarioRun.NOT_STOPPED)
                && !hasFailed(run, ScenarioRun.NO_ACTOR_THROWS)
                && !hasFailed(run, ScenarioRun.WITHIN_LIMITS);
        return run.outcome() == Status.FAIL && isShort
                ? sentencesOfAlgorithms(ScenarioRun.of(scenario.withSeed(run.seed())))
                : ImmutableList.of();
    }

    private static ImmutableList<String> sentencesOfAlgorithms(RunResult result) {
        return Answer.in(result.sections()).sentences();
    }

    /// Warns of exceptions and limits, because the numbers of such runs distort the means; empty if all runs were
    /// complete.
    static Answer cutShort(List<Run> runs) {
        Answer answer = Answer.of(exceptions(runs), limits(runs));
        return answer.sentences().isEmpty()
                ? answer
                : answer.leadingWith(answer.sentences().size());
    }

    private static String exceptions(List<Run> runs) {
        List<RunSummary.Failure> thrown = runs.stream()
                .flatMap(run -> run.summary().failed().stream()
                        .filter(failure -> FailureStory.isException(failure.check()))
                        .limit(1))
                .toList();
        return thrown.isEmpty()
                ? ""
                : "The check '" + thrown.getFirst().check() + "' fails in " + Numbers.grouped(thrown.size()) + " of "
                        + Numbers.counted(runs.size(), "run") + ". In the first of them, "
                        + thrown.getFirst().says() + ".";
    }

    private static String limits(List<Run> runs) {
        long count = runs.stream()
                .filter(run -> hasFailed(run.summary(), ScenarioRun.WITHIN_LIMITS))
                .count();
        return count == 0
                ? ""
                : "A limit has cut " + Numbers.grouped(count) + " of " + Numbers.counted(runs.size(), "run")
                        + " short, so the numbers are incomplete.";
    }

    private static boolean hasFailed(RunSummary run, String check) {
        return run.failed().stream().anyMatch(failure -> failure.check().equals(check));
    }

    /// How many runs have not tested a check, as a sentence; empty if all have. Such a sweep may still exit with 0.
    String untested(List<Run> runs) {
        List<Run> counted = runs.stream()
                .filter(run -> run.summary().countsAs() != RunOutcome.LEFT_OUT)
                .toList();
        List<Run> lacking = counted.stream()
                .filter(run ->
                        run.summary().untested().isPresent() && !hasFailed(run.summary(), ScenarioRun.NO_ACTOR_THROWS))
                .toList();
        return lacking.stream()
                .findFirst()
                .map(run -> "In " + Numbers.grouped(lacking.size()) + " of " + Numbers.counted(counted.size(), "run")
                        + ", a check is vacuous." + alsoFailed(lacking) + " With seed " + seed(run)
                        + (valuesHeading().isEmpty()
                                ? ""
                                : " and "
                                        + new SweepLabels(plan)
                                                .phrase(run.at().point().values()))
                        + ", "
                        + run.summary().untested().orElseThrow() + ".")
                .orElse("");
    }

    /// The verdict of a run that has both a vacuous and a failed check is fail, so the summary does not count it as
    /// vacuous.
    private static String alsoFailed(List<Run> lacking) {
        long failed = lacking.stream()
                .filter(run -> run.summary().outcome() == Status.FAIL)
                .count();
        if (failed == 0) {
            return "";
        }
        return " Another check fails in " + Numbers.grouped(failed) + " of these runs, which therefore "
                + (failed == 1 ? "counts" : "count") + " as failed, not as vacuous.";
    }

    private Table each(List<Run> failures, String title) {
        return Table.of("failures", title, failures)
                .words("values", valuesHeading(), run -> run.at().point().label())
                .words(
                        "seed",
                        "seed",
                        run -> plan.seeds().given().isEmpty()
                                ? RunReport.seed(run.summary().seed())
                                : seed(run))
                .words("verdict", "verdict", run -> run.summary().outcome().toString())
                .with(Column.below("says", "reason"), run -> reason(run.summary()))
                .with(Column.below("replay", "command"), this::replay)
                .build();
    }

    private Table grouped(List<Run> failures) {
        Iterable<List<Run>> groups = Multimaps.asMap(Multimaps.index(
                        failures,
                        run -> List.of(
                                run.at().point().label(),
                                run.summary().failed().stream()
                                        .map(RunSummary.Failure::check)
                                        .toList())))
                .values();
        return Table.of("", "Runs that did not pass, by failed checks, with the first of each group", groups)
                .words(
                        "",
                        valuesHeading(),
                        group -> group.getFirst().at().point().label())
                .numbers("", "runs", List::size)
                .words(
                        "",
                        "verdict",
                        group -> group.getFirst().summary().outcome().toString())
                .words(
                        "",
                        "seeds",
                        group -> group.stream()
                                .limit(SEEDS_MAX)
                                .map(this::seed)
                                .collect(Collectors.joining(", ", "", group.size() > SEEDS_MAX ? ", ..." : "")))
                .with(
                        Column.below("", "reason"),
                        group -> reason(group.getFirst().summary()))
                .with(Column.below("", "command"), group -> replay(group.getFirst()))
                .build();
    }

    private String valuesHeading() {
        return plan.points().getFirst().values().isEmpty() ? "" : "values";
    }

    private String seed(Run run) {
        return plan.seeds().text(run.summary().seed());
    }

    private String reason(RunSummary run) {
        if (run.countsAs() == RunOutcome.LEFT_OUT && !run.faults().isStalled()) {
            return "no random fault had an effect";
        }
        return run.outcome() == Status.VACUOUS
                ? run.untested()
                        .orElseGet(() ->
                                RunReport.withoutEffect(plan.points().getFirst().scenario()))
                : run.failed().stream()
                        .map(failure -> failure.check() + ": " + failure.says())
                        .collect(Collectors.joining("; "));
    }

    private Command replay(Run run) {
        List<String> settings = new ArrayList<>();
        run.at().point().settings().forEach((path, value) -> settings.add(path + "=" + value));
        if (run.summary().isDecidedByPlan()) {
            settings.addAll(run.at().point().alone().settings());
        }
        return command.apply(seed(run), settings);
    }
}
