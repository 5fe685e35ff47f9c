package dsim.algorithms.chord.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.Peer;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rings that pass some checks and fail others. */
class RingCheckTest {

    private static Peer peer(int id) {
        return new Peer(BigInteger.valueOf(id), Address.of("n" + id, 1));
    }

    /** Whether one-ring, ordered-ring and successors-right hold for members that follow each other in this order. */
    private static List<Boolean> judge(int... cycle) {
        RingView ring = new RingView();
        List<RingCheck> checks = Stream.of(
                        new RingCheck(ring, RingCheck::oneRing),
                        new RingCheck(ring, RingCheck::orderedRing),
                        new RingCheck(ring, RingCheck::successorsRight))
                .toList();
        for (int i = 0; i < cycle.length; i++) {
            Peer self = peer(cycle[i]);
            Peer before = peer(cycle[(i + cycle.length - 1) % cycle.length]);
            Peer next = peer(cycle[(i + 1) % cycle.length]);
            TraceEvent event = new TraceEvent()
                    .set(
                            TraceEvent.Kind.OBSERVATION,
                            0,
                            self.address(),
                            new Linked(self, Optional.of(before), ImmutableList.of(next)));
            ring.on(event);
        }
        return checks.stream().map(RingCheck::holds).toList();
    }

    /** Each member's successor has it as its predecessor, so that no repair changes anything. */
    @Test
    void findsARingThatWindsTwice() {
        assertEquals(List.of(true, true, true), judge(10, 20, 30, 40, 50));
        assertEquals(List.of(true, false, false), judge(10, 30, 50, 20, 40));
    }

    @Test
    void namesTheNodeOfAMemberThatHasLostTheRing() {
        RingView ring = new RingView();
        RingCheck check = new RingCheck(ring, RingCheck::oneRing);
        ring.on(new TraceEvent()
                .set(
                        TraceEvent.Kind.OBSERVATION,
                        0,
                        peer(10).address(),
                        new Linked(peer(10), Optional.empty(), ImmutableList.of(peer(20)))));

        assertTrue(check.explanation().startsWith("n10 (10) "), check.explanation());
    }
}
