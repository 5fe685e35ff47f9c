package dsim.algorithms.election.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.fault.FaultKind;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The partitions and cuts that are in force. TCP repeats what they drop, so a message over TCP leaves no other sign of
/// them.
final class Partitions implements TraceSink {

    private static final ImmutableSet<String> CUTTING = Stream.of(FaultKind.values())
            .filter(FaultKind::cuts)
            .map(FaultKind::toString)
            .collect(ImmutableSet.toImmutableSet());

    /// A fault: its text in the scenario, and the parts between which it cuts.
    private record Division(String text, List<ImmutableSet<Address>> parts) {}

    private final List<Division> inForce = new ArrayList<>();
    private List<ImmutableSet<Address>> partsOfNextFault = ImmutableList.of();

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        partsOfNextFault = parts.stream().map(ImmutableSet::copyOf).toList();
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.FAULT && CUTTING.contains(event.faultKind())) {
            inForce.add(new Division(event.subject().toString(), partsOfNextFault));
        } else if (endsOne(event)) {
            inForce.stream()
                    .filter(division -> division.parts().equals(partsOfNextFault))
                    .findFirst()
                    .ifPresent(inForce::remove);
        }
    }

    static boolean endsOne(TraceEvent event) {
        return event.kind() == TraceEvent.Kind.FAULT_END && CUTTING.contains(event.faultKind());
    }

    /// Whether the link between two nodes is cut in at least one direction.
    boolean separate(Address one, Address other) {
        return between(one, other).isPresent();
    }

    /// The text of the oldest fault that [separates][#separate] two nodes.
    Optional<String> between(Address one, Address other) {
        for (Division division : inForce) {
            List<ImmutableSet<Address>> parts = division.parts();
            for (int i = 0; i < parts.size(); i++) {
                if (parts.get(i).contains(one) && isInAnotherPart(other, parts, i)) {
                    return Optional.of(division.text());
                }
            }
        }
        return Optional.empty();
    }

    private static boolean isInAnotherPart(Address node, List<ImmutableSet<Address>> parts, int except) {
        return IntStream.range(0, parts.size())
                .anyMatch(i -> i != except && parts.get(i).contains(node));
    }
}
