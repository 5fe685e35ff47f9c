package dsim.scenarios.hunt.cause;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import java.time.Duration;
import java.util.List;

/// Replaces the roles in a fault by the nodes that the fault has hit. Without an earlier fault, `leader` could mean
/// another node.
final class PinnedFaults {

    private PinnedFaults() {}

    /// The fault with the names of its nodes; unchanged if it names them already, or has found no node.
    static FaultSchedule.Entry entryOf(FaultReport.Line line) {
        FaultSchedule.Entry entry = line.entry();
        List<ImmutableList<Address>> hit = line.parts().isEmpty() ? List.of(line.nodes()) : line.parts();
        if (hit.stream().anyMatch(List::isEmpty)
                || entry.fault().targets().stream().allMatch(Target.Nodes.class::isInstance)) {
            return entry;
        }
        // A fault may have waited for a holder of its role, but it would not wait for a named node.
        boolean hasFixedTime = entry.when().isEmpty() && entry.waitForSend().isZero();
        return entry.with(
                hasFixedTime ? Duration.ofNanos(line.armedAtNanos().orElseThrow()) : entry.at(),
                entry.fault().aimedAt(Lists.transform(hit, Target.Nodes::new)));
    }
}
