package dsim.scenarios.measure.election;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import org.junit.jupiter.api.Test;

class MulticastCopiesTest {

    private static Payload datagram() {
        return new Payload("ELECTION", "ELECTION", ByteString.empty(), true);
    }

    private static TraceEvent send(Payload message, String to) {
        return new TraceEvent().set(TraceEvent.Kind.SEND, 0, Address.of("p1", 1), Address.of(to, 1), message, 1, 0, "");
    }

    @Test
    void aSecondSocketGetsACopyButASecondSendIsAMessage() {
        MulticastCopies copies = new MulticastCopies();
        Payload multicast = datagram();

        assertFalse(copies.isFurtherCopy(send(multicast, "p2")));
        assertFalse(copies.isFurtherCopy(send(multicast, "p3")));
        assertTrue(copies.isFurtherCopy(send(multicast, "p2")));
        assertFalse(copies.isFurtherCopy(send(datagram(), "p2")));
    }
}
