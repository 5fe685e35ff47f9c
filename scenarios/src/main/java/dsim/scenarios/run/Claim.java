package dsim.scenarios.run;

import dsim.check.Expectation;
import dsim.check.Linearizable;
import dsim.check.Verdict;
import dsim.document.Status;
import java.util.List;

/**
 * An expectation of a scenario during a run.
 *
 * @param isOfPrograms whether its facts are read from the output of programs
 */
record Claim(Expectation expectation, boolean isOfPrograms) {

    /** A history that is empty or undecided is no failure. Neither is a count of 0 where the rules of programs may have missed all. */
    Verdict verdict(long endNanos) {
        Verdict verdict = expectation.verdict(endNanos);
        boolean isOpen = verdict.evaluated() == 0 && (isOfPrograms || expectation instanceof Linearizable);
        return marked(verdict, isOpen, isOfPrograms);
    }

    static Verdict marked(Verdict verdict, boolean isVacuous, boolean isVerbatim) {
        return new Verdict(
                verdict.name(),
                verdict.holds() || isVacuous,
                isVacuous ? 0 : verdict.evaluated(),
                verdict.atNanos(),
                verdict.node(),
                verdict.explanation(),
                verdict.cause(),
                verdict.involved(),
                isVerbatim,
                verdict.judged(),
                verdict.worstCase(),
                verdict.quoted());
    }

    /**
     * The outcome of a run, for all commands: it passes only if each check has passed with evidence.
     *
     * @param lacksEvidence whether something else was not tested, such as a fault
     */
    static Status outcome(List<Verdict> verdicts, boolean lacksEvidence) {
        if (!verdicts.stream().allMatch(Verdict::holds)) {
            return Status.FAIL;
        }
        return lacksEvidence || verdicts.stream().anyMatch(Verdict::isVacuous) ? Status.VACUOUS : Status.PASS;
    }
}
