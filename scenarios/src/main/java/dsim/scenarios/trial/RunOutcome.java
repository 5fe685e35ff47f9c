package dsim.scenarios.trial;

import dsim.document.Status;
import dsim.scenarios.run.RunResult;

/** How a run counts among many. This is the verdict of the run, except that it tells two kinds of vacuous runs apart. */
public enum RunOutcome {
    PASS,
    FAIL,
    /** A check or a planned fault was not tested. */
    VACUOUS,
    /** The run is vacuous because all its random faults missed. That is a matter of luck, so counts and rates leave it out. */
    LEFT_OUT;

    /**
     * The outcome of a run.
     *
     * @param plannedFaults the number of faults that the scenario lists; the later faults of the run are random
     */
    public static RunOutcome of(RunResult result, int plannedFaults) {
        return of(result.outcome(), result.ledger().isIdleFrom(plannedFaults));
    }

    /** The outcome of a run, or of one of its duties, with this verdict. */
    public static RunOutcome of(Status verdict, boolean haveRandomFaultsMissed) {
        return switch (verdict) {
            case PASS -> PASS;
            case FAIL -> FAIL;
            default -> haveRandomFaultsMissed ? LEFT_OUT : VACUOUS;
        };
    }
}
