package dsim.scenarios.run.judge;

import dsim.check.Bound;
import dsim.check.Expectation;
import dsim.check.Linearizable;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.model.ExpectationSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// An expectation of a scenario during a run.
///
/// @param grace the [grace][dsim.check.Condition#grace] of its condition
/// @param isOfPrograms whether its facts are read from the output of programs
public record Claim(ExpectationSpec spec, Expectation expectation, Optional<Duration> grace, boolean isOfPrograms) {

    /// The verdict after the last state has outlasted every deadline, window and grace; empty if the check allows no
    /// such time.
    Optional<Verdict> verdictIfNothingChanges(long fromNanos) {
        Optional<Duration> allowed = spec.timeAllowed().or(spec::finalWindow);
        if (allowed.isEmpty() && grace.isEmpty() && spec.trigger().isEmpty()) {
            return Optional.empty();
        }
        long laterNanos = fromNanos
                + allowed.orElse(Duration.ZERO)
                        .plus(grace.orElse(Duration.ZERO))
                        .toNanos()
                + 1;
        grace.ifPresent(_ -> expectation.onEndOfRun(laterNanos));
        return Optional.of(verdict(laterNanos));
    }

    /// A check that has examined nothing is no failure, such as a history that is empty or undecided. The exception is
    /// a count of 0 below its bound, unless the rules of programs may have missed all.
    Verdict verdict(long endNanos) {
        Verdict own = expectation.verdict(endNanos);
        boolean isOpen = own.evaluated() == 0 && (isOfPrograms || !(expectation instanceof Bound));
        Verdict verdict = marked(own, isOpen, isOfPrograms);
        if (verdict.isVacuous()) {
            return verdict.advising(own.advice().isEmpty() ? generalAdvice() : own.advice());
        }
        return verdict.holds() ? verdict : verdict.advising(own.advice());
    }

    private String generalAdvice() {
        Expectation plain = expectation instanceof ProgramHistory ofPrograms ? ofPrograms.certain() : expectation;
        if (plain instanceof Linearizable history) {
            if (history.isEmpty()) {
                return isOfPrograms
                        ? "Add 'watch' rules whose 'begin' and 'end' match the clients' lines"
                        : "Add a workload, or let the nodes reach each other so that they accept it";
            }
            return "Let the clients read at a time when the nodes can answer";
        }
        return "Run for longer, or add the workload or the fault that "
                + (expectation instanceof Bound ? "this metric measures" : "this check is about");
    }

    private static Verdict marked(Verdict verdict, boolean isVacuous, boolean isVerbatim) {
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
                verdict.quoted(),
                "",
                verdict.facts());
    }

    /// The outcome of a run, for all commands: it passes only if each check has passed with evidence.
    ///
    /// @param lacksEvidence whether something else was not tested, such as a fault
    public static Status outcome(List<Verdict> verdicts, boolean lacksEvidence) {
        if (!verdicts.stream().allMatch(Verdict::holds)) {
            return Status.FAIL;
        }
        return lacksEvidence || verdicts.stream().anyMatch(Verdict::isVacuous) ? Status.VACUOUS : Status.PASS;
    }
}
