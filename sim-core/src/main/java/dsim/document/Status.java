package dsim.document;

import java.util.Locale;

/// A verdict in one word. Also a [Value], for tables that judge each row.
public enum Status implements Value {

    /// All checks passed.
    PASS,
    /// A check failed.
    FAIL,
    /// No check failed, but something was not tested: a check had too little to judge, or a fault had no effect.
    VACUOUS,
    /// There is too little data for a verdict.
    INCONCLUSIVE,
    /// An endpoint could not be reached.
    UNREACHABLE,
    /// A replay differs from its record.
    DIVERGED,
    /// The report judges nothing.
    NONE;

    /// Returns the name in lower case, as it is written in JSON.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
