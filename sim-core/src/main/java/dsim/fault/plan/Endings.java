package dsim.fault.plan;

import dsim.actor.Address;
import dsim.fault.FaultReport;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Finds the restart or the heal that ends a fault which has no duration of its own. */
public final class Endings {

    private Endings() {}

    /**
     * The time at which a fault is ended; empty if it stays in force. A crash is over only when all its nodes have restarted. The nodes of
     * a restart that is still to come are unknown, so that restart is expected to end the crash. An ending that still waits
     * for a condition does not count, because the condition may never hold.
     */
    public static OptionalLong of(FaultReport.Line fault, List<FaultReport.Line> all) {
        List<FaultReport.Line> endings = all.stream()
                .filter(later -> Holds.mayEnd(later.entry().fault(), fault.entry()) && beginOf(later) >= beginOf(fault))
                .filter(later ->
                        later.armedAtNanos().isPresent() || later.entry().when().isEmpty())
                .sorted(Comparator.comparingLong(Endings::beginOf))
                .toList();
        Set<Address> down = new HashSet<>(fault.nodes());
        for (FaultReport.Line ending : endings) {
            ending.nodes().forEach(down::remove);
            if (down.isEmpty() || ending.armedAtNanos().isEmpty()) {
                return OptionalLong.of(beginOf(ending));
            }
        }
        return OptionalLong.empty();
    }

    /** Whether a fault stays in force to the end of the run. */
    public static boolean isPermanent(FaultReport.Line fault, List<FaultReport.Line> all) {
        return fault.entry().fault().kind().mayLast()
                && fault.entry().lasting().isEmpty()
                && of(fault, all).isEmpty();
    }

    /** The time at which a fault began, or else the time for which it is planned. */
    public static long beginOf(FaultReport.Line fault) {
        return fault.armedAtNanos().orElse(fault.entry().at().toNanos());
    }
}
