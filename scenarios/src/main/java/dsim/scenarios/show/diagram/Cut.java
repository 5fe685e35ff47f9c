package dsim.scenarios.show.diagram;

import dsim.actor.Address;
import dsim.fault.FaultKind;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;

/// A time in which parts of the network cannot reach each other.
///
/// @param isPartition whether the parts are blocks of a partition, or else the two ends of links that are cut
record Cut(long fromNanos, long toNanos, boolean isPartition, List<List<Address>> parts) {

    /// The cuts and partitions of a run.
    static List<Cut> of(RunResult result) {
        List<Cut> cuts = new ArrayList<>();
        for (FaultPeriod fault : FaultPeriod.in(result.ledger())) {
            List<List<Address>> parts = new ArrayList<>(fault.line().parts());
            parts.removeIf(List::isEmpty);
            if (parts.size() > 1 && fault.kind().cuts()) {
                long end = fault.to() == FaultPeriod.NEVER ? result.virtualNanos() : fault.to();
                cuts.add(new Cut(fault.from(), end, fault.kind() == FaultKind.PARTITION, parts));
            }
        }
        return cuts;
    }
}
