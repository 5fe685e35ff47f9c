package dsim.scenarios.run.report;

import dsim.check.Doubt;
import dsim.check.Verdict;
import dsim.document.Numbers;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.scenarios.program.Programs;
import dsim.scenarios.run.EventLimit;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import java.util.List;
import java.util.Optional;

/// The verdict in the report of a run, and the summary beside it.
record ReportVerdict(RunResult result, Optional<String> unreachable) {

    Status status() {
        if (unreachable.isPresent()) {
            return Status.UNREACHABLE;
        }
        boolean hasNoVerdict =
                result.isInterrupted() && result.verdicts().stream().noneMatch(FailureStory::isFailure);
        return hasNoVerdict ? Status.INCONCLUSIVE : result.outcome();
    }

    String summary() {
        int all = result.isInterrupted()
                ? result.scenario().claims().size()
                : result.verdicts().size();
        long failed = result.verdicts().stream().filter(FailureStory::isFailure).count();

        return unreachable.orElseGet(() -> switch (status()) {
            case INCONCLUSIVE -> "no verdict, because the run was interrupted";
            case PASS -> all == 0 ? "there are no checks" : passed(all);
            case FAIL ->
                EventLimit.isReached(result)
                        ? "the run has reached the limit of events"
                        : failed + " of " + Numbers.counted(all, "check") + " failed";
            default -> result.doubts().aboutWholeRun().map(Doubt::withAdvice).orElseGet(this::vacuity);
        });
    }

    /// A live run may pass although it has not tested a check.
    private String passed(int all) {
        if (all == 1 && result.verdicts().getFirst().name().equals("always " + Programs.NO_EXCEPTION)) {
            return "no program raised an exception, but nothing else was checked. For 'watch' rules, checkers and"
                    + " assignments, see \"Test your own solution\" in labs.md";
        }
        long untested = result.verdicts().stream().filter(Verdict::isVacuous).count();
        return untested == 0
                ? "all checks passed (" + all + ")"
                : "no check failed; " + untested + " of " + all + " not tested";
    }

    private String vacuity() {
        List<Verdict> vacuous =
                result.verdicts().stream().filter(Verdict::isVacuous).toList();
        boolean isTooShort = result.ledger().lines().stream()
                .filter(FaultReport.Line::isIdle)
                .allMatch(line -> line.entry().at().toNanos() > result.virtualNanos());
        String idle = isTooShort ? "the run ended before a planned fault" : "a fault had no effect";
        if (!vacuous.isEmpty()) {
            return (result.ledger().isVacuous() ? idle + ", and " : "")
                    + (vacuous.size() == 1
                            ? "'" + vacuous.getFirst().name() + "' was not tested"
                            : vacuous.size() + " of " + result.verdicts().size() + " checks were not tested");
        } else if (result.ledger().isVacuous()) {
            return isTooShort ? idle : idle + ", so the run did not test it (may-be-idle: true allows this)";
        }
        return result.metrics().containsKey(Programs.UNMATCHED_RULES)
                ? "a watch rule matched no line (see the warnings), or no random fault had an effect"
                : "no random fault had an effect, so the run tested none; another seed draws others";
    }
}
