package dsim.scenarios.hunt.shrink;

import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.run.RunResult;
import java.time.Duration;
import java.util.List;

/// Keeps shrinking from making a temporary fault permanent. If a server never restarts, every client fails, and the
/// saved scenario would no longer tell a wrong client from a mended one.
final class PermanentFaults {

    private PermanentFaults() {}

    /// Whether a smaller run leaves a fault in force that the run before had ended by that time.
    static boolean areAddedBy(RunResult smaller, RunResult before) {
        long end = smaller.scenario().stop().at().map(Duration::toNanos).orElse(FaultPeriod.NEVER - 1);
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
        return FaultPeriod.in(result.ledger()).stream()
                .filter(fault -> fault.entry().lasting().isEmpty() && fault.isInForceAt(atNanos))
                .map(FaultPeriod::entry)
                .toList();
    }
}
