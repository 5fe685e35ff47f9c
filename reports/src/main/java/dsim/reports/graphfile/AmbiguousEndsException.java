package dsim.reports.graphfile;

import com.google.common.collect.ImmutableList;

/** Thrown if several pairs of columns in a table could contain the two ends of its edges. */
public final class AmbiguousEndsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final ImmutableList<String> choices;

    AmbiguousEndsException(int line, String remark, ImmutableList<String> choices) {
        super("line " + line + ": more than two columns could be the ends of an edge" + remark);
        this.choices = choices;
    }

    /** The pairs of columns as values of {@code --column}, the likeliest first. */
    public ImmutableList<String> choices() {
        return choices;
    }
}
