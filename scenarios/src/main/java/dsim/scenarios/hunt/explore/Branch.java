package dsim.scenarios.hunt.explore;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.fault.FaultSchedule;
import dsim.scenarios.model.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A run in the tree of a search. A child deviates after the last choice of its parent. The run before that is
/// unchanged, so the names of its messages stay valid, and no set of deviations is tried in two orders.
///
/// @param base the scenario without the deviations
/// @param last the position of the last choice
record Branch(Scenario base, ImmutableList<Deviation> deviations, Position last) {

    /// The order of the choices of one instant.
    enum Phase {
        NODE,
        EARLY_END,
        SEND
    }

    /// The place of a choice in a run.
    ///
    /// @param index of the node, of the deviation that ends early, or of the send
    record Position(long timeNanos, Phase phase, int index) {

        static final Position START = new Position(-1, Phase.NODE, 0);

        private static final Comparator<Position> ORDER = Comparator.comparingLong(Position::timeNanos)
                .thenComparing(Position::phase)
                .thenComparingInt(Position::index);

        boolean isAfter(Position other) {
            return ORDER.compare(this, other) > 0;
        }
    }

    /// A further deviation, or a shorter form of an earlier one.
    record Choice(Position position, Deviation deviation) {}

    Branch child(Choice choice) {
        List<Deviation> next = new ArrayList<>(deviations);
        if (choice.position().phase() == Phase.EARLY_END) {
            next.set(choice.position().index(), choice.deviation());
        } else {
            next.add(choice.deviation());
        }
        return new Branch(base, ImmutableList.copyOf(next), choice.position());
    }

    Scenario scenario() {
        return base.withFaults(base.faults()
                .and(new FaultSchedule(ImmutableList.copyOf(Lists.transform(deviations, Deviation::entry)))));
    }
}
