package dsim.scenarios.trial;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Value;
import dsim.fault.FaultSchedule;
import dsim.random.Seed;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.SetAside;
import dsim.scenarios.compile.Triggers;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A scenario without its random faults, and with only the checks whose deadlines the random faults may move. A moved deadline asks whether
 * the nodes recover from the random faults, but no longer whether they survive the plan. So each command with many seeds also makes one run
 * of the plan alone, which its statistics do not count.
 *
 * @param positions the positions of the checks in the whole scenario
 * @param settings the values of {@code --set} that remove the random faults
 * @param needsEvidence whether a vacuous check counts. It does not count if a planned fault may depend on the random faults
 */
public record PlanAlone(
        ScenarioDraft draft, ImmutableList<Integer> positions, ImmutableList<String> settings, boolean needsEvidence) {

    private static final String FAULTS = "faults";
    private static final String EXPECT = "expect";

    /** A deadline that the plan alone has missed, or has not tested. */
    public record Objection(Seed seed, Verdict verdict, ImmutableList<String> settings) {

        public Status status() {
            return verdict.holds() ? Status.VACUOUS : Status.FAIL;
        }

        public String sentence() {
            return "Without the random faults, the check '" + verdict.name()
                    + (verdict.holds() ? "' is not tested" : "' fails at " + RunReport.time(verdict.atNanos()))
                    + ": " + RunReport.explanation(verdict) + ".";
        }

        /**
         * Corrects the report of runs of which none has failed.
         *
         * @param run the command that runs the whole scenario once
         */
        public Document addTo(Document report, Command run) {
            ImmutableList.Builder<String> words =
                    ImmutableList.<String>builder().addAll(run.words()).add("--seed", seed.toString());
            settings.forEach(setting -> words.add("--set", setting));
            Command again = new Command(words.build());
            Map<String, ?> fields = ImmutableMap.of(
                    "withoutRandomFaults",
                    ImmutableMap.of(
                            "check",
                            verdict.name(),
                            "observed",
                            RunReport.explanation(verdict),
                            "replay",
                            again.toString()));
            String summary = (verdict.holds() ? "a deadline is not tested" : "a deadline is missed")
                    + " without the random faults; with them, " + report.summary();
            List<Section> first = List.of(Answer.of(sentence()), new Value.Fields(() -> fields).asSection());
            return new Document(
                    report.title(),
                    status(),
                    summary,
                    ImmutableList.copyOf(Iterables.concat(first, report.sections())),
                    report.data(),
                    ImmutableList.of(again));
        }
    }

    /**
     * The plan of a scenario; empty if it needs no run of its own. In a scenario with neither planned faults nor a storm, a deadline is
     * meant to count from the end of the random faults.
     */
    public static Optional<PlanAlone> of(ParseResult reading) {
        Scenario scenario = reading.orThrow();
        ScenarioDraft whole = reading.draft().orElseThrow();
        List<FaultSchedule.Entry> faults = scenario.faults().entries();
        List<Tree> planned = IntStream.range(0, faults.size())
                .filter(i -> !faults.get(i).isRandom())
                .mapToObj(whole.list(FAULTS)::get)
                .toList();
        List<Tree> checks = whole.list(EXPECT);
        ImmutableList<Integer> positions = IntStream.range(0, checks.size())
                .filter(i -> !SetAside.isMarked(checks.get(i)))
                .filter(i -> Triggers.firstInPlan(scenario.claims().get(i), scenario.faults())
                        .isPresent())
                .boxed()
                .collect(ImmutableList.toImmutableList());
        List<String> settings = new ArrayList<>();
        scenario.chaos().ifPresent(any -> settings.add("chaos="));
        if (planned.size() < faults.size()) {
            settings.add(FAULTS + "=" + Lists.transform(planned, FlowText::of));
        }
        if (settings.isEmpty() || positions.isEmpty() || planned.isEmpty() && !scenario.hasStorm()) {
            return Optional.empty();
        }
        List<Tree> judged = Lists.transform(positions, checks::get);
        ScenarioDraft plan = whole.with("chaos", "").with("sweep", "").withList(FAULTS, planned);
        if (plan.compile().isEmpty()) { // another check waits for an event that only a random fault causes
            settings.add(EXPECT + "=" + Lists.transform(judged, FlowText::of));
        }
        return Optional.of(new PlanAlone(
                plan.withList(EXPECT, judged),
                positions,
                ImmutableList.copyOf(settings),
                faults.stream()
                        .allMatch(fault -> fault.isRandom() || fault.when().isEmpty() && !fault.mayBeIdle())));
    }

    /** What a command leaves untested although it also runs the plan alone. */
    public static Untested untestedIn(ParseResult reading) {
        return Untested.of(reading, of(reading).map(PlanAlone::positions).orElse(ImmutableList.of()));
    }

    /** Runs the plan. The result is empty if all deadlines are met, or if the listener stops the run. */
    public Optional<Objection> run(Seed seed, Optional<Duration> until, TraceSink events) {
        Scenario scenario = draft.compile().orElseThrow().withSeed(seed);
        return RunExecutor.complete(
                        ScenarioRun.evaluate(until.map(scenario::until).orElse(scenario), events))
                .stream()
                .flatMap(result -> result.verdicts().stream().limit(positions.size()))
                .filter(verdict -> !verdict.holds() || verdict.isVacuous() && needsEvidence)
                .min(Comparator.comparing(Verdict::holds))
                .map(verdict -> new Objection(seed, verdict, settings));
    }
}
