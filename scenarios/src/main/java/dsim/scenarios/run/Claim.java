package dsim.scenarios.run;

import dsim.check.Expectation;
import dsim.check.Verdict;
import java.util.function.BooleanSupplier;

/**
 * An expectation of a scenario during a run.
 *
 * @param isVacuous whether it has seen nothing to judge
 * @param isOfPrograms whether its facts are read from the output of programs
 */
record Claim(Expectation expectation, BooleanSupplier isVacuous, boolean isOfPrograms) {

    /** A vacuous claim passes, without having been evaluated. */
    Verdict verdict(long endNanos) {
        Verdict verdict = expectation.verdict(endNanos);
        boolean isUntested = isVacuous.getAsBoolean();
        return new Verdict(
                verdict.name(),
                verdict.holds() || isUntested,
                isUntested ? 0 : verdict.evaluated(),
                verdict.atNanos(),
                verdict.node(),
                verdict.explanation(),
                verdict.cause(),
                verdict.involved(),
                isOfPrograms);
    }
}
