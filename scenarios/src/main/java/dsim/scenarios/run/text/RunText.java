package dsim.scenarios.run.text;

import dsim.check.Verdict;
import dsim.document.Numbers;

/** Puts the times and the verdicts of a run into words. */
public final class RunText {

    private RunText() {}

    /** Formats a time in seconds, such as {@code 5.013 s}. */
    public static String time(long nanos) {
        return Numbers.grouped(Numbers.inSeconds(nanos), 3) + " s";
    }

    /** The reason why a check passed or failed; for a vacuous check also what to do. */
    public static String explanation(Verdict verdict) {
        return (verdict.isVerbatim()
                        ? verdict.explanation().replace('\t', ' ')
                        : EventText.readable(verdict.explanation()))
                + (verdict.advice().isEmpty() ? "" : ". " + verdict.advice());
    }
}
