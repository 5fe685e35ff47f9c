package dsim.algorithms.chord.protocol;

import static dsim.algorithms.chord.protocol.LoneNode.CLIENT;
import static dsim.algorithms.chord.protocol.LoneNode.address;
import static dsim.algorithms.chord.protocol.LoneNode.peer;
import static dsim.algorithms.chord.protocol.LoneNode.peers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Neighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordMessage.Leave;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.LoneNode.Ring;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A node that has left or failed takes no further step towards the ring.
class ChordNodeAwayTest {

    private static final Peer FIRST_NODE = new Peer(Envelope.ANY, address(8));

    @Test
    void doesNotBecomeAMemberAgainWhenItsStabilizeCallTimesOut() {
        LoneNode node = new Ring(Beginning.COMPLETE, 8, 21, 32).start(8);
        node.fire(new Timer.Stabilise(0));
        node.receive(CLIENT, new Leave());
        List<Linked> before = node.observed(Linked.class);
        node.takeSaid();

        node.timeOut(peer(21));
        node.fire(new Timer.Stabilise(0));

        assertEquals(before, node.observed(Linked.class));
        assertEquals(List.of(), node.takeSaid());
    }

    @Test
    void doesNotNotifyItsSuccessorWhenACloserOneStaysSilent() {
        LoneNode node = new Ring(Beginning.COMPLETE, 8, 21, 32).start(8);
        node.fire(new Timer.Stabilise(0));
        node.answer(peer(21), new Neighbours(Optional.of(peer(14)), peers(32)));
        node.receive(CLIENT, new Leave());
        node.takeSaid();

        node.timeOut(peer(14));

        assertEquals(List.of(), node.takeSaid());
    }

    @Test
    void doesNotRepeatItsJoinAfterItHasFailed() {
        Ring ring = new Ring(Beginning.EMPTY, 8, 21);
        ring.session = Optional.of(Duration.ofSeconds(1000));
        LoneNode node = ring.start(21);
        node.timeOut(FIRST_NODE);

        node.fire(new Timer.Fail());

        assertEquals(Set.of(new Timer.Return()), node.context.timers().keySet());
    }

    @Test
    void doesNotFailAndReturnAfterItHasLeft() {
        Ring ring = new Ring(Beginning.COMPLETE, 8, 21);
        ring.session = Optional.of(Duration.ofSeconds(1000));
        LoneNode node = ring.start(21);
        assertTrue(node.context.timers().containsKey(new Timer.Fail()));

        node.receive(CLIENT, new Leave());

        assertEquals(Set.of(new Timer.Stabilise(0)), node.context.timers().keySet());
    }

    @Test
    void doesNotRepeatItsJoinAfterItHasLeft() {
        LoneNode node = new Ring(Beginning.EMPTY, 8, 21).start(21);
        node.receive(CLIENT, new Leave());
        node.timeOut(FIRST_NODE);
        node.takeSaid();

        node.fire(new Timer.JoinAgain());

        assertEquals(List.of(), node.takeSaid());
    }
}
