package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.check.Trigger;
import dsim.document.Command;
import dsim.document.Section;
import dsim.document.Value;
import dsim.fault.FaultSchedule;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.RemovedChecks;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.compile.expect.Triggers;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Programs;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Removes the random faults from a scenario, and keeps only the checks whose deadlines the random faults may move. A
/// [Judgement] runs this plan. The record contains no scenario, so that it can be sent to a cluster.
///
/// The run judges only exceptions and deadlines. It judges `after: calm`, `finally` and an `eventually` without
/// `within` only if there are planned faults.
///
/// @param positions the positions of the deadlines among the checks of the whole scenario; empty if the plan needs no
///     run of its own
/// @param settings the values of `--set` that remove the random faults
/// @param needsEvidence whether a vacuous check counts. It does not count if the check or a planned fault may depend on
///     the random faults
public record PlannedFaultsOnly(ImmutableList<Integer> positions, ImmutableList<String> settings, boolean needsEvidence)
        implements Serializable {
    public static final PlannedFaultsOnly NONE = new PlannedFaultsOnly(ImmutableList.of(), ImmutableList.of(), false);

    private static final String FAULTS = "faults";
    private static final String EXPECT = "expect";

    /// The plan of a scenario, or [#NONE] if the scenario has no random faults, or no deadline without them.
    public static PlannedFaultsOnly of(ParseResult reading) {
        Scenario scenario = reading.orThrow();
        ScenarioDraft whole = reading.draft().orElseThrow();
        List<FaultSchedule.Entry> faults = scenario.faults().entries();
        List<Tree> planned = plannedIn(whole, scenario);
        List<Tree> checks = whole.list(EXPECT);
        ImmutableList<Integer> positions = IntStream.range(0, checks.size())
                .filter(i -> !RemovedChecks.isMarked(checks.get(i)))
                .filter(i -> isGoalForEnd(scenario.claims().get(i))
                        ? !planned.isEmpty()
                        : Triggers.firstInPlan(scenario.claims().get(i), scenario.faults())
                                .isPresent())
                .boxed()
                .collect(ImmutableList.toImmutableList());
        List<String> settings = new ArrayList<>();
        scenario.chaos().ifPresent(_ -> settings.add("chaos="));
        if (planned.size() < faults.size()) {
            settings.add(FAULTS + "=" + Lists.transform(planned, FlowText::of));
        }
        if (settings.isEmpty() || positions.isEmpty()) {
            return NONE;
        }
        List<Tree> judged = Lists.transform(positions, checks::get);
        // Another check may wait for an event that only a random fault causes.
        if (withOnly(planned, whole).compile().isEmpty()) {
            settings.add(EXPECT + "=" + Lists.transform(judged, FlowText::of));
        }
        return new PlannedFaultsOnly(
                positions,
                ImmutableList.copyOf(settings),
                (!planned.isEmpty() || scenario.hasStorm())
                        && faults.stream()
                                .allMatch(fault ->
                                        fault.isRandom() || (fault.when().isEmpty() && !fault.mayBeIdle())));
    }

    /// Whether the end of the run is a check's only deadline. Without planned faults, such a check asks only for a
    /// recovery.
    private static boolean isGoalForEnd(ExpectationSpec check) {
        return check.isGoal()
                && check.timeAllowed().isEmpty()
                && check.trigger().stream().allMatch(Trigger.START_OF_RUN::equals);
    }

    private static List<Tree> plannedIn(ScenarioDraft whole, Scenario scenario) {
        List<FaultSchedule.Entry> faults = scenario.faults().entries();
        return IntStream.range(0, faults.size())
                .filter(i -> !faults.get(i).isRandom())
                .mapToObj(whole.list(FAULTS)::get)
                .toList();
    }

    private static ScenarioDraft withOnly(List<Tree> planned, ScenarioDraft whole) {
        return whole.with("chaos", "").with("sweep", "").withList(FAULTS, planned);
    }

    /// What a command leaves untested although it also runs the plan alone.
    public static Untested untestedIn(ParseResult reading) {
        return Untested.of(reading, of(reading).positions);
    }

    /// The plan in a form that can be shrunk and saved.
    public ScenarioDraft in(ScenarioDraft whole) {
        return withOnly(plannedIn(whole, whole.compile().orElseThrow()), whole)
                .withList(EXPECT, Lists.transform(positions, whole.list(EXPECT)::get));
    }

    /// The plan with the seed and the variations of a scenario whose random faults have not been drawn yet.
    public Scenario in(Scenario whole) {
        return new Scenario(
                whole.name(),
                whole.question(),
                whole.expected(),
                whole.seed(),
                whole.stop(),
                whole.ties(),
                whole.network(),
                whole.groups(),
                new FaultSchedule(
                        ImmutableList.copyOf(Iterables.filter(whole.faults().entries(), fault -> !fault.isRandom()))),
                Optional.empty(),
                whole.workload(),
                ImmutableList.copyOf(Lists.transform(checksIn(whole), whole.claims()::get)),
                whole.measures(),
                Optional.empty());
    }

    /// The positions of all checks of the plan: its deadlines, and the check for exceptions that every scenario with
    /// programs has.
    List<Integer> checksIn(Scenario whole) {
        Stream<Integer> implicit = IntStream.range(0, whole.claims().size())
                .filter(i -> whole.claims().get(i).isOfSafety()
                        && whole.claims()
                                .get(i)
                                .judgedCheck()
                                .filter(check -> check.name().equals(Programs.NO_EXCEPTION))
                                .isPresent())
                .boxed();
        return Stream.concat(positions.stream(), implicit).toList();
    }

    /// The arguments with which a command runs the plan alone.
    public List<String> arguments() {
        return settings.stream().flatMap(setting -> Stream.of("--set", setting)).toList();
    }

    /// The JSON field `withoutRandomFaults`, for a check that the plan has not passed.
    public static Section field(RunSummary.Failure unpassed, Command replay) {
        Map<String, ?> fields = ImmutableMap.of(
                "withoutRandomFaults",
                ImmutableMap.of("check", unpassed.check(), "observed", unpassed.says(), "replay", replay.toString()));
        return new Value.Fields(() -> fields).asSection();
    }
}
