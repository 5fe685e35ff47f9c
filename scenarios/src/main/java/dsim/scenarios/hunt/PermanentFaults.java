package dsim.scenarios.hunt;

import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.Endings;
import dsim.scenarios.run.RunResult;
import java.time.Duration;
import java.util.List;

/**
 * Keeps shrinking from making a temporary fault permanent. If a server never restarts, every client fails, and the saved scenario would
 * no longer tell a wrong client from a mended one.
 */
final class PermanentFaults {

    private PermanentFaults() {}

    /** Whether a smaller run leaves a fault in force that the run before had ended by that time. */
    static boolean areAddedBy(RunResult smaller, RunResult before) {
        long end = smaller.scenario().stop().at().map(Duration::toNanos).orElse(Long.MAX_VALUE);
        List<FaultSchedule.Entry> allowed = inForce(before, end);
        // One step of shrinking changes either the time of a fault or its text.
        return inForce(smaller, end).stream()
                .anyMatch(fault -> allowed.stream()
                        .noneMatch(same -> same.fault().kind() == fault.fault().kind()
                                && (same.when().isPresent()
                                        ? same.text().equals(fault.text())
                                                || same.when().equals(fault.when())
                                        : same.at().equals(fault.at()))));
    }

    private static List<FaultSchedule.Entry> inForce(RunResult result, long atNanos) {
        List<FaultReport.Line> begun = result.ledger().lines().stream()
                .filter(fault ->
                        fault.armedAtNanos().isPresent() && fault.armedAtNanos().getAsLong() <= atNanos)
                .toList();
        return begun.stream()
                .filter(fault -> Endings.isPermanent(fault, begun))
                .map(FaultReport.Line::entry)
                .toList();
    }
}
