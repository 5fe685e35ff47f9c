package dsim.scenarios.trial;

import com.google.common.collect.ImmutableMultiset;
import dsim.document.Numbers;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import java.util.stream.Stream;

/** The outcomes of many runs, counted. {@code sweep}, {@code hunt}, {@code grade} and {@code @SimTest} get their verdict here. */
public record Outcomes(long passed, long failed, long vacuous, long leftOut) {

    /** How many of the counted runs must have evidence. */
    public enum Demand {
        EVERY_RUN,
        HALF_OF_THE_RUNS;

        /** The demand of {@code sweep} and {@code @SimTest}. Random faults may keep a correct system from doing anything in some runs. */
        public static Demand ofSample(Scenario scenario) {
            return scenario.chaos().isPresent() ? HALF_OF_THE_RUNS : EVERY_RUN;
        }
    }

    public static Outcomes of(Stream<RunOutcome> runs) {
        ImmutableMultiset<RunOutcome> all = runs.collect(ImmutableMultiset.toImmutableMultiset());
        return new Outcomes(
                all.count(RunOutcome.PASS),
                all.count(RunOutcome.FAIL),
                all.count(RunOutcome.VACUOUS),
                all.count(RunOutcome.LEFT_OUT));
    }

    /** The number of runs that were not left out. Rates refer to this number. */
    public long counted() {
        return passed + failed + vacuous;
    }

    /** Fail if any run has failed. Otherwise pass if enough runs have passed, and at least one. Otherwise vacuous. */
    public Status verdict(Demand demand) {
        if (failed > 0) {
            return Status.FAIL;
        }
        long vacuousMax = demand == Demand.EVERY_RUN ? 0 : passed;
        return passed > 0 && vacuous <= vacuousMax ? Status.PASS : Status.VACUOUS;
    }

    /** Says how many runs were left out, and what to do if none remains. Empty if all runs count. */
    public String leftOutSentence() {
        if (leftOut == 0) {
            return "";
        } else if (counted() == 0) {
            return "No random fault had an effect in any run. Set 'from' and 'to' of 'chaos' to a time in which the nodes"
                    + " are active, or run more seeds.";
        }
        return Numbers.counted(leftOut, "run")
                + (leftOut == 1 ? " is left out, because none of its" : " are left out, because none of their")
                + " random faults had an effect.";
    }
}
