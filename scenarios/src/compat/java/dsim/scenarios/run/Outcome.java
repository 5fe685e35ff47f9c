package dsim.scenarios.run;

import dsim.document.Status;

/** @deprecated use {@link Status} */
@Deprecated(since = "0.2.0")
public final class Outcome {

    public static final Status PASS = Status.PASS;
    public static final Status FAIL = Status.FAIL;
    public static final Status VACUOUS = Status.VACUOUS;

    private Outcome() {}
}
