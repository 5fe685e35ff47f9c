package dsim.reports.graphfile;

import com.google.common.collect.ImmutableList;

/// Thrown if the values of a table do not show which columns contain the two ends of its edges.
public final class AmbiguousEndsException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final ImmutableList<String> choices;

    AmbiguousEndsException(int line, String remark, ImmutableList<String> choices) {
        super("line " + line + ": it is unclear which columns contain the ends of the edges" + remark);
        this.choices = choices;
    }

    /// The pairs of columns as values of `--column`, the likeliest first.
    public ImmutableList<String> choices() {
        return choices;
    }
}
