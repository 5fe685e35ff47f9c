package dsim.scenarios.hunt.cause;

import dsim.check.Verdict;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.run.EventLimit;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// The first reason why a run has not passed, in a form that can be recognized in another run of the same checks.
sealed interface Symptom {

    boolean showsIn(RunResult rerun);

    /// A check has failed, or was not tested. Its node and its time may differ in a rerun.
    record OfCheck(int position, Verdict verdict) implements Symptom {

        @Override
        public boolean showsIn(RunResult rerun) {
            if (position >= rerun.verdicts().size()) {
                return false;
            }
            Verdict again = rerun.verdicts().get(position);
            return again.name().equals(verdict.name())
                    && again.holds() == verdict.holds()
                    && again.isVacuous() == verdict.isVacuous();
        }

        boolean passesIn(RunResult rerun) {
            return rerun.verdicts().stream()
                    .skip(position)
                    .limit(1)
                    .anyMatch(again -> again.holds() && !again.isVacuous());
        }
    }

    /// A planned fault had no effect.
    record IdleFault(FaultReport.Line fault) implements Symptom {

        @Override
        public boolean showsIn(RunResult rerun) {
            return rerun.ledger().lines().stream()
                    .anyMatch(line -> PinnedFaults.entryOf(line).equals(PinnedFaults.entryOf(fault)) && line.isIdle());
        }
    }

    /// Empty if the run has passed, or has reached the limit of events, or is vacuous only because its random faults
    /// have tested too little. An untested check that waits for a fault is no symptom, and neither is a restart or a
    /// heal without effect: every rerun without faults would show them.
    static Optional<Symptom> of(RunResult run) {
        if (run.outcome() == Status.PASS || EventLimit.isReached(run)) {
            return Optional.empty();
        }
        List<ExpectationSpec> claims = run.scenario().claims();
        Optional<Verdict> untested = IntStream.range(0, claims.size())
                .filter(position -> !claims.get(position).awaitsFault())
                .mapToObj(run.verdicts()::get)
                .filter(Verdict::isVacuous)
                .findFirst();
        Optional<Verdict> check = FailureStory.firstFailure(run).or(() -> untested);
        if (check.isPresent()) {
            return Optional.of(new OfCheck(run.verdicts().indexOf(check.get()), check.get()));
        }
        return run.ledger().lines().stream()
                .filter(FaultReport.Line::isIdle)
                .findFirst()
                .filter(idle -> !Reruns.isEnding(idle))
                .map(IdleFault::new);
    }
}
