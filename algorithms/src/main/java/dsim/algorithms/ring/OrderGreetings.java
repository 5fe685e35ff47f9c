package dsim.algorithms.ring;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.OppositeOrders;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.ring.RingMessage.Ack;

/// Lets the processes of a live ring compare their orders. The laps do not show an order, because each node picks the
/// winner itself.
///
/// A greeting acknowledges a lap with a negative number, which no real lap has. Earlier releases ignore that
/// acknowledgement, whereas they would warn of a new type of message.
final class OrderGreetings {

    private final Electorate electorate;
    private final HostContext<RingMessage, ?> context;
    private final Lap own;
    private final OppositeOrders opposite;

    OrderGreetings(ProcessId self, Electorate electorate, Context<RingMessage, ?> context) {
        this.electorate = electorate;
        this.context = HostContext.of(context);
        this.own = new Lap(self, electorate.order() == IdOrder.LARGEST ? -1 : -2);
        this.opposite = new OppositeOrders(electorate.order(), context, this::greet);
    }

    void greetAll() {
        electorate.others(own.starter()).forEach(member -> greet(member.address()));
    }

    private void greet(Address member) {
        context.send(member, new Ack(own, 0));
    }

    void onAck(Address from, Ack ack) {
        if (ack.lap().number() < 0 && context.adaptsToOtherProcesses()) {
            opposite.onEvidence(from, ack.lap().number() == own.number());
        }
    }

    boolean differs(Address member) {
        return opposite.contains(member);
    }
}
