package dsim.scenarios.run;

import dsim.check.Expectation;
import dsim.check.Verdict;
import java.util.function.Predicate;

/**
 * An expectation of a scenario during a run.
 *
 * @param isVacuous whether its verdict means that it cannot tell
 * @param isOfPrograms whether its facts are read from the output of programs
 */
record Claim(Expectation expectation, Predicate<Verdict> isVacuous, boolean isOfPrograms) {

    /** A vacuous claim passes, without having been evaluated. */
    Verdict verdict(long endNanos) {
        Verdict verdict = expectation.verdict(endNanos);
        return marked(verdict, isVacuous.test(verdict), isOfPrograms);
    }

    static Verdict marked(Verdict verdict, boolean isUntested, boolean isVerbatim) {
        return new Verdict(
                verdict.name(),
                verdict.holds() || isUntested,
                isUntested ? 0 : verdict.evaluated(),
                verdict.atNanos(),
                verdict.node(),
                verdict.explanation(),
                verdict.cause(),
                verdict.involved(),
                isVerbatim);
    }
}
