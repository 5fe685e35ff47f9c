package dsim.scenarios.show.diagram;

import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;

/**
 * A time in which parts of the network cannot reach each other.
 *
 * @param isPartition whether the parts are blocks of a partition, or else the two ends of links that are cut
 */
record Cut(long fromNanos, long toNanos, boolean isPartition, List<List<Address>> parts) {

    /** The cuts and partitions of a run. */
    static List<Cut> of(RunResult result) {
        List<Cut> cuts = new ArrayList<>();
        for (FaultReport.Line line : result.ledger().lines()) {
            line.armedAtNanos().ifPresent(from -> {
                Fault fault = line.entry().fault();
                List<List<Address>> parts = new ArrayList<>(line.parts());
                parts.removeIf(List::isEmpty);
                if (parts.size() > 1 && fault.kind().cuts()) {
                    cuts.add(new Cut(from, end(line, from, result), fault.kind() == FaultKind.PARTITION, parts));
                }
            });
        }
        return cuts;
    }

    /** After its duration, or when the network is healed. */
    private static long end(FaultReport.Line line, long from, RunResult result) {
        long planned =
                line.entry().lasting().map(lasting -> from + lasting.toNanos()).orElse(result.virtualNanos());
        return result.ledger().lines().stream()
                .filter(other -> other.entry().fault().kind() == FaultKind.HEAL)
                .mapToLong(heal -> heal.armedAtNanos().orElse(planned))
                .filter(nanos -> nanos >= from)
                .reduce(planned, Math::min);
    }
}
