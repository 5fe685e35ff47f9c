package dsim.check;

import dsim.trace.TraceSink;

/// A check of a run. Each object follows one run.
public interface Expectation extends TraceSink {

    /// The result of the check.
    ///
    /// @param endNanos when the run ended
    Verdict verdict(long endNanos);

    /// Whether the check has failed already, while the run goes on. A check that decides at the end of the run returns
    /// false.
    default boolean hasFailed() {
        return false;
    }
}
