package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableList;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The judgement of one seed, for `hunt`, `sweep`, `grade` and `@SimTest`.
///
/// A deadline that random faults have moved asks whether the nodes recover from these faults, but no longer whether
/// they survive the planned faults. So the seed also runs the [plan alone][PlannedFaultsOnly], and each check gets the
/// worse of its two verdicts.
///
/// @param result the run with the drawn faults, including its metrics and digest, but with the worse verdicts and the
///     worse outcome
/// @param worsePlan the run of the plan alone, if it decides the outcome
public record Judgement(RunResult result, FaultEffects faults, Optional<RunResult> worsePlan) {

    /// Judges a seed. The result is empty if a listener has stopped one of the runs.
    ///
    /// @param written the scenario with the seed, before its random faults were drawn
    /// @param drawn the run with the random faults
    /// @param run runs the plan, unless the seed has failed already
    /// @throws dsim.scenarios.program.DisturbedException if the files are no longer those that were pinned
    public static Optional<Judgement> of(
            Scenario written,
            PinnedFiles files,
            RunResult drawn,
            PlannedFaultsOnly plan,
            Function<Scenario, RunResult> run) {
        return ofEachCheck(written, files, drawn, drawn.outcome() == Status.FAIL ? PlannedFaultsOnly.NONE : plan, run);
    }

    /// Like [#of], but also runs the plan of a failed seed, because the other checks may still earn points.
    public static Optional<Judgement> ofEachCheck(
            Scenario written,
            PinnedFiles files,
            RunResult drawn,
            PlannedFaultsOnly plan,
            Function<Scenario, RunResult> run) {
        Optional<Judgement> judgement = drawn.unlessInterrupted().map(result -> ofSingleRun(written, result));
        if (!plan.positions().isEmpty()) {
            judgement = judgement.flatMap(
                    first -> run.apply(plan.in(written)).unlessInterrupted().map(alone -> first.and(alone, plan)));
        }
        files.requireUnchanged(written);
        return judgement;
    }

    /// Judges a seed by its drawn faults only.
    public static Judgement ofSingleRun(Scenario written, RunResult drawn) {
        return new Judgement(drawn, FaultEffects.of(drawn, written), Optional.empty());
    }

    private Judgement and(RunResult alone, PlannedFaultsOnly plan) {
        List<Integer> positions = plan.checksIn(result.scenario());
        List<Verdict> verdicts = new ArrayList<>(result.verdicts());
        Status ofPlan = Status.PASS;
        for (int i = 0; i < alone.verdicts().size(); i++) {
            Verdict verdict = alone.verdicts().get(i);
            if (verdict.holds() && !(verdict.isVacuous() && plan.needsEvidence())) {
                continue;
            }
            ofPlan = worse(ofPlan, status(verdict));
            if (i >= positions.size()) {
                verdicts.add(labelled(verdict)); // an exception or a limit has ended the run
            } else if (verdicts.get(positions.get(i)).holds()) {
                verdicts.set(positions.get(i), labelled(verdict));
            }
        }
        if (ofPlan == Status.PASS) {
            return this;
        }
        return new Judgement(
                result.withVerdicts(worse(result.outcome(), ofPlan), verdicts),
                faults.and(alone),
                result.outcome() == Status.FAIL ? Optional.empty() : Optional.of(alone));
    }

    private static Status worse(Status one, Status other) {
        return one == Status.FAIL || other == Status.PASS ? one : other;
    }

    private static Status status(Verdict verdict) {
        if (!verdict.holds()) {
            return Status.FAIL;
        }
        return verdict.isVacuous() ? Status.VACUOUS : Status.PASS;
    }

    private static Verdict labelled(Verdict ofPlan) {
        return new Verdict(
                        ofPlan.name(),
                        ofPlan.holds(),
                        ofPlan.evaluated(),
                        ofPlan.atNanos(),
                        ofPlan.node(),
                        "without the random faults, " + ofPlan.explanation(),
                        ofPlan.cause(),
                        ofPlan.involved(),
                        ofPlan.isVerbatim())
                .advising(ofPlan.advice());
    }

    /// How the seed counts among many. A vacuous plan is never the bad luck of random faults.
    public RunOutcome countsAs() {
        return RunOutcome.of(result.outcome(), faults.isBadLuck() && worsePlan.isEmpty());
    }

    /// The run that shows the outcome.
    public RunResult decisive() {
        return worsePlan.orElse(result);
    }

    /// The checks through which the plan alone has decided the outcome; empty if the drawn faults have decided it.
    public ImmutableList<RunSummary.Failure> withoutRandomFaults() {
        return worsePlan
                .map(alone -> RunSummary.select(alone, verdict -> status(verdict) == result.outcome()))
                .orElse(ImmutableList.of());
    }
}
