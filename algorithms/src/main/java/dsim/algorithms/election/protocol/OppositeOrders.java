package dsim.algorithms.election.protocol;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Observation;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/// The members whose processes rank the nodes the other way round, as far as one node knows.
public final class OppositeOrders {

    /// A member has turned out not to use this node's order.
    public record OrderDiffers(Address member, IdOrder own) implements Observation {}

    /// A member whose order differed now uses this node's order, presumably after a restart.
    public record OrderAgrees(Address member) implements Observation {}

    /// Two nodes that differ tell each other so. Without this pause, they would never stop.
    private static final Duration TELL_AGAIN_AFTER = Duration.ofSeconds(1);

    private final IdOrder order;
    private final Context<?, ?> context;
    private final Consumer<Address> tell;
    private final Map<Address, Duration> toldAt = new HashMap<>();

    /// `tell` sends a member a message from which the member can see this node's order.
    public OppositeOrders(IdOrder order, Context<?, ?> context, Consumer<Address> tell) {
        this.order = order;
        this.context = context;
        this.tell = tell;
    }

    public boolean contains(Address member) {
        return toldAt.containsKey(member);
    }

    /// Notes a message that shows whether its sender uses this node's order.
    public void onEvidence(Address sender, boolean agrees) {
        if (!agrees) {
            onDifference(sender);
        } else if (toldAt.remove(sender) != null) {
            context.emit(new OrderAgrees(sender));
        }
    }

    private void onDifference(Address sender) {
        Duration told = toldAt.get(sender);
        if (told == null) {
            context.emit(new OrderDiffers(sender, order));
        }
        if (told == null || context.uptime().minus(told).compareTo(TELL_AGAIN_AFTER) >= 0) {
            toldAt.put(sender, context.uptime());
            tell.accept(sender);
        }
    }
}
