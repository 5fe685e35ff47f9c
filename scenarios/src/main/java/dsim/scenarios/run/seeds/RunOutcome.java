package dsim.scenarios.run.seeds;

import dsim.document.Status;

/// How a run counts among many. This is the verdict of the run, except that it tells two kinds of vacuous runs apart.
public enum RunOutcome {
    PASS,
    FAIL,
    /// A check or a planned fault was not tested.
    VACUOUS,
    /// The run is vacuous by bad luck: all its random faults missed, or a storm allowed no progress. Rates leave it
    /// out.
    LEFT_OUT;

    /// The outcome of a run, or of one of its duties, with this verdict.
    public static RunOutcome of(Status verdict, boolean isBadLuck) {
        return switch (verdict) {
            case PASS -> PASS;
            case FAIL -> FAIL;
            default -> isBadLuck ? LEFT_OUT : VACUOUS;
        };
    }
}
