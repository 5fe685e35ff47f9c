package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.hunt.Evidence;
import dsim.scenarios.program.Duty;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Collects what has points in one run: the duties of its checkers, and its checks with the key `points`.
///
/// Each duty has its own column of points. dsim decides which column a result belongs to by the position of the check
/// in `expect`, and by the name that a checker passes to `run.duty`. So the class list can change the wording of a
/// check for one student, and the points still go into the same column. Two checkers can also use the same name for
/// different duties. If two columns would have the same heading, the second gets a number, as in `result #2`.
final class JudgedDuties {

    private JudgedDuties() {}

    /// The duties of a finished run. None passes if the run was not the test that the scenario plans.
    ///
    /// @param result the result that decides the seed
    /// @param drawn the run with the seed's random faults, whose checkers have judged duties
    /// @param checks the checks with points, by their position in the scenario
    static ImmutableList<Duty> of(RunResult result, RunResult drawn, Map<Integer, Duty> checks) {

        List<Duty> all = new ArrayList<>(drawn.duties());
        checks.forEach((index, duty) -> all.add(judged(duty, result.verdicts().get(index))));
        Optional<String> doubt = doubt(result, drawn.plannedFaults());
        return all.stream()
                .map(duty -> duty.status() == Status.PASS && doubt.isPresent()
                        ? duty.judged(Status.VACUOUS, doubt.get())
                        : duty)
                .collect(ImmutableList.toImmutableList());
    }

    private static Duty judged(Duty duty, Verdict verdict) {
        if (verdict.holds()) {
            return verdict.isVacuous()
                    ? duty.judged(Status.VACUOUS, RunText.explanation(verdict))
                    : duty.judged(Status.PASS, "");
        }
        return new Duty(
                duty.id(),
                duty.name(),
                duty.points(),
                Status.FAIL,
                RunText.explanation(verdict),
                Optional.of(verdict.atNanos()),
                verdict.node().equals(TraceEvent.noNode())
                        ? ImmutableList.of()
                        : ImmutableList.of(verdict.node().host()));
    }

    private static Optional<String> doubt(RunResult result, int planned) {
        if (result.verdicts().size() > result.scenario().claims().size()) {
            return Optional.of("the run ended early");
        }
        return result.ledger().isVacuous(planned)
                ? Optional.of(Evidence.idleFaults(result).findFirst().orElse(Mark.NO_FAULT_HIT))
                : Optional.empty();
    }
}
