package dsim.algorithms.gcd.live;

import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdBullyConfig;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderAsked;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderNotShown;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderShown;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Follows how the members of a live run come to their order: from the group, or from their options.
final class OrderSource implements TraceSink {

    /// The members of this run that have asked for the order, and do not take part yet.
    private final Set<Address> asking = new LinkedHashSet<>();

    private final Set<ProcessId> own = new HashSet<>();
    private Optional<IdOrder> order = Optional.empty();

    /// The first member of another program that has shown its order.
    private Optional<ProcessId> shownBy = Optional.empty();

    /// A member that has answered, but has not shown its order.
    private Optional<ProcessId> notShownBy = Optional.empty();

    @Override
    public void on(TraceEvent event) {
        switch (event.subject()) {
            case OrderAsked _ -> asking.add(event.node());
            case OrderShown shown
            when shownBy.isEmpty() && !own.contains(shown.member()) -> shownBy = Optional.of(shown.member());
            case OrderNotShown(ProcessId member) -> notShownBy = Optional.of(member);
            case Joined joined -> {
                asking.remove(event.node());
                own.add(joined.self());
                order = Optional.of(joined.order());
            }
            default -> {}
        }
    }

    /// The order of the members of this run; empty until one of them takes part.
    Optional<IdOrder> order() {
        return order;
    }

    Optional<String> doubt() {
        return asking.stream()
                .findFirst()
                .map(node ->
                        "the run has ended before " + node.host() + " knew the order of its group. Let it run longer");
    }

    /// Says where the order comes from, or is empty if no other program has answered or the options fix the order.
    String sentence(GcdBullyConfig config) {
        if (!config.groupOrder().equals(Optional.of(GcdBullyConfig.GroupOrder.ADOPT))) {
            return "";
        }
        return shownBy.map(member -> "This run has taken its order from the group, by asking " + member + ".")
                .or(() -> notShownBy.map(member -> "That order is only dsim's default: " + member
                        + " has answered, but has not shown its own order."))
                .orElse("");
    }
}
