package dsim.scenarios.hunt.shrink;

import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads and writes the faults and actions of a draft, for the steps of shrinking.
final class DraftEntries {

    static final String FAULTS = "faults";
    static final String WORKLOAD = "workload";

    /// Shrinking writes times in whole milliseconds.
    static final long MILLI = 1_000_000;

    private DraftEntries() {}

    static FaultKind kindOf(Tree fault) {
        return Stream.of(FaultKind.values())
                .filter(kind -> ((Tree.Mapping) fault).value(kind.toString()).isPresent())
                .findFirst()
                .orElseThrow();
    }

    static Optional<Long> duration(Tree entry, String key) {
        return ((Tree.Mapping) entry)
                .text(key)
                .map(text -> ValueTypes.DURATION.parse(text).toNanos());
    }

    static String identity(FaultSchedule.Entry fault) {
        return fault.at() + " " + fault.text();
    }

    static List<String> names(List<Address> nodes) {
        return Lists.transform(nodes, Address::host);
    }

    /// Nodes as a scenario names them: `p1` or `[p1, p2]`.
    static String target(List<Address> nodes) {
        return nodes.size() == 1 ? nodes.getFirst().host() : names(nodes).toString();
    }
}
