package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import dsim.document.Numbers;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The outcomes of many runs, counted. `sweep`, `hunt`, `grade` and `@SimTest` get their verdict here.
///
/// The rules are in `docs/checks.md`, under "The verdict of many runs".
///
/// @param stalled how many of the runs are left out because a storm allowed no progress
/// @param suspicious how many of the vacuous runs may hide a failure
/// @param idleFaults the names of the planned faults that had no effect in any run
public record Outcomes(
        long passed,
        long failed,
        long vacuous,
        long leftOut,
        long stalled,
        long suspicious,
        ImmutableList<String> idleFaults) {

    /// How many of the counted runs must have evidence.
    public enum Demand {
        EVERY_RUN,
        HALF_OF_THE_RUNS;

        /// The demand of `sweep` and `@SimTest`. Random faults may keep a correct system from doing anything in some
        /// runs.
        public static Demand ofSample(Scenario scenario) {
            return scenario.chaos().isPresent() ? HALF_OF_THE_RUNS : EVERY_RUN;
        }
    }

    public static Outcomes of(List<RunSummary> runs) {
        return of(runs, RunSummary::countsAs, RunSummary::faults);
    }

    public static <R> Outcomes of(
            Collection<R> runs, Function<R, RunOutcome> outcome, Function<R, FaultEffects> faults) {
        ImmutableMultiset<RunOutcome> all = runs.stream().map(outcome).collect(ImmutableMultiset.toImmutableMultiset());
        return new Outcomes(
                all.count(RunOutcome.PASS),
                all.count(RunOutcome.FAIL),
                all.count(RunOutcome.VACUOUS),
                all.count(RunOutcome.LEFT_OUT),
                runs.stream()
                        .filter(run -> faults.apply(run).isStalled() && outcome.apply(run) == RunOutcome.LEFT_OUT)
                        .count(),
                runs.stream()
                        .filter(run -> faults.apply(run).mayHideFailure() && outcome.apply(run) == RunOutcome.VACUOUS)
                        .count(),
                runs.stream()
                        .limit(1)
                        .flatMap(first -> faults.apply(first).idlePlanned().stream())
                        .filter(name -> runs.stream()
                                .allMatch(run -> faults.apply(run).idlePlanned().contains(name)))
                        .collect(ImmutableList.toImmutableList()));
    }

    /// The number of runs that were not left out. Rates refer to this number.
    public long counted() {
        return passed + failed + vacuous;
    }

    /// Fail if any run has failed. Otherwise pass if enough runs have passed, and at least one, and nothing is
    /// [lacking][#lack].
    public Status verdict(Demand demand) {
        if (failed > 0) {
            return Status.FAIL;
        }
        long vacuousMax = demand == Demand.EVERY_RUN ? 0 : passed;
        return passed > 0 && vacuous <= vacuousMax && lack().isEmpty() ? Status.PASS : Status.VACUOUS;
    }

    /// Whether a storm allowed no progress in more than half of the runs.
    public boolean isMostlyStalled() {
        return 2 * stalled > counted() + leftOut;
    }

    /// Says why the runs together are vacuous, even if some of them have passed, and what to do.
    public Optional<String> lack() {
        if (failed > 0) {
            return Optional.empty();
        } else if (!idleFaults.isEmpty()) {
            return Optional.of("The planned fault '" + idleFaults.getFirst()
                    + "' had no effect in any run. Correct the fault, or mark it with 'may-be-idle: true'.");
        } else if (isMostlyStalled()) {
            return Optional.of(
                    "A check had nothing to judge in more than half of the runs. If it works without random faults,"
                            + " give the nodes more time: raise 'stop.at', and set an early 'chaos.to'.");
        } else if (suspicious > 0) {
            return Optional.of(Numbers.counted(suspicious, "vacuous run") + " may hide a failure.");
        }
        return Optional.empty();
    }

    /// Says how many runs were left out, and what to do if none remains. Empty if all runs count.
    public String leftOutSentence() {
        if (leftOut > 0 && counted() + stalled == 0) {
            return "No random fault had an effect in any run. Set 'from' and 'to' of 'chaos' to a time in which the nodes"
                    + " are active, or run more seeds.";
        }
        long missed = leftOut - stalled;
        return (leftOut(missed, "none of " + (missed == 1 ? "its" : "their") + " random faults had an effect")
                        + leftOut(stalled, "the random faults left a check nothing to judge"))
                .strip();
    }

    private static String leftOut(long runs, String reason) {
        if (runs == 0) {
            return "";
        }
        return Numbers.counted(runs, "run") + (runs == 1 ? " is" : " are") + " left out, because " + reason + ". ";
    }
}
