package dsim.reports.wording;

/** Keeps a short answer from folding a table. */
public final class Fold {

    /**
     * The key of a table in a short answer that must keep all its rows, because the user has asked for each of them.
     */
    public static final String NEVER = "unfolded";

    private Fold() {}
}
