package dsim.scenarios.diagram;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultReport;
import dsim.fault.Target;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A time in which parts of the network cannot reach each other.
 *
 * @param isPartition whether the parts are blocks of a partition, or else the two ends of links that are cut
 */
record Cut(long fromNanos, long toNanos, boolean isPartition, List<List<Address>> parts) {

    /** The cuts and partitions of a run, except those of nodes that were drawn at random one by one. */
    static List<Cut> of(RunResult result) {
        List<Cut> cuts = new ArrayList<>();
        for (FaultReport.Line line : result.ledger().lines()) {
            line.armedAtNanos().ifPresent(from -> {
                Fault fault = line.entry().fault();
                List<List<Address>> parts = new ArrayList<>(line.parts());
                if (parts.isEmpty()) {
                    targets(fault)
                            .forEach(target ->
                                    parts.add(nodes(target, from, result).toList()));
                }
                if (!parts.isEmpty() && parts.stream().noneMatch(List::isEmpty)) {
                    cuts.add(new Cut(from, end(line, from, result), !(fault instanceof Fault.Cut), parts));
                }
            });
        }
        return cuts;
    }

    private static List<Target> targets(Fault fault) {
        if (fault instanceof Fault.Cut cut) {
            return List.of(cut.from(), cut.to());
        }
        return fault instanceof Fault.Partition partition ? partition.blocks() : ImmutableList.of();
    }

    private static Stream<Address> nodes(Target target, long nanos, RunResult result) {
        if (target instanceof Target.Nodes named) {
            return named.addresses().stream();
        } else if (target instanceof Target.Union union) {
            return union.parts().stream().flatMap(part -> nodes(part, nanos, result));
        } else if (target instanceof Target.Holders holders) {
            return RoleChange.spans(result.roles()).stream()
                    .filter(span -> span.state().equals(holders.role()))
                    .filter(span -> span.fromNanos() <= nanos && nanos <= span.toNanos())
                    .map(span -> span.node());
        }
        return Stream.empty();
    }

    /** After its duration, or when the network is healed. */
    private static long end(FaultReport.Line line, long from, RunResult result) {
        long planned =
                line.entry().lasting().map(lasting -> from + lasting.toNanos()).orElse(result.virtualNanos());
        return result.ledger().lines().stream()
                .filter(other -> other.entry().fault() instanceof Fault.Heal)
                .mapToLong(heal -> heal.armedAtNanos().orElse(planned))
                .filter(nanos -> nanos >= from)
                .reduce(planned, Math::min);
    }
}
