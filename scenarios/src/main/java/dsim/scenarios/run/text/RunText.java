package dsim.scenarios.run.text;

import dsim.check.Verdict;
import dsim.document.Numbers;

/// Puts the times and the verdicts of a run into words.
public final class RunText {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private RunText() {}

    /// Formats a time in seconds, such as `5.013 s`.
    public static String time(long nanos) {
        return Numbers.grouped(Numbers.inSeconds(nanos), 3) + " s";
    }

    /// The last instant that a reader means by a time. Whole milliseconds stand for all instants that [#time] prints
    /// so. A finer time stands only for itself.
    public static long lastInstantOf(long nanos) {
        if (nanos % NANOS_PER_MILLI != 0) {
            return nanos;
        }
        long half = nanos + NANOS_PER_MILLI / 2;
        return time(half).equals(time(nanos)) ? half : half - 1;
    }

    /// The reason why a check passed or failed; for a vacuous check also what to do.
    public static String explanation(Verdict verdict) {
        return (verdict.isVerbatim()
                        ? verdict.explanation().replace('\t', ' ')
                        : EventText.readable(verdict.explanation()))
                + (verdict.advice().isEmpty() ? "" : ". " + verdict.advice());
    }
}
