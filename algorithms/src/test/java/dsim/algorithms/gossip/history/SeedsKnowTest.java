package dsim.algorithms.gossip.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.ListReported;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.trace.TraceEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A peer dies and comes back. Its earlier life had one neighbour, which is registered with one of the two seeds only: so the
 * other seed does not hear of the death.
 */
class SeedsKnowTest {

    private static final Address INFORMED = Address.of("informed", 1);
    private static final Address UNINFORMED = Address.of("uninformed", 1);
    private static final PeerId A = new PeerId(Address.of("a", 1), 1);
    private static final PeerId B = new PeerId(Address.of("b", 1), 1);
    private static final PeerId C = new PeerId(Address.of("c", 1), 1);
    private static final PeerId A_AGAIN = new PeerId(A.address(), 2);

    private final Overlay overlay = new Overlay(/* isOneEndEnough= */ false, _ -> true);
    private final SeedLists lists = new SeedLists(overlay);
    private final GossipChecks.SeedsKnow seedsKnow = new GossipChecks.SeedsKnow(lists);
    private final TraceEvent event = new TraceEvent();

    @BeforeEach
    void setUp() {
        observe(UNINFORMED, new Registered(A));
        observe(INFORMED, new Registered(A));
        observe(INFORMED, new Registered(B));
        observe(INFORMED, new Registered(C));
        ImmutableList.of(A, B, C).forEach(peer -> observe(peer.address(), new Joined(peer, 0)));
        link(A, B);
        observe(UNINFORMED, new ListReported(ImmutableList.of(new PeerEntry(A.address(), 1))));
        informedSeedLists(1, 1, 0);
        assertTrue(seedsKnow.holds(), seedsKnow::explanation);

        emit(event.set(TraceEvent.Kind.CRASH, 0, A.address(), ""));
        observe(B.address(), new DeclaredDead(A));
        observe(INFORMED, new Registered(A_AGAIN));
    }

    private void emit(TraceEvent event) {
        overlay.on(event);
        lists.on(event);
    }

    private void observe(Address node, GossipObservation observation) {
        emit(event.set(TraceEvent.Kind.OBSERVATION, 0, node, observation));
    }

    private void link(PeerId one, PeerId other) {
        observe(one.address(), new NeighboursAdded(ImmutableList.of(other)));
        observe(other.address(), new NeighboursAdded(ImmutableList.of(one)));
    }

    private void informedSeedLists(int a, int b, int c) {
        observe(
                INFORMED,
                new ListReported(ImmutableList.of(
                        new PeerEntry(A.address(), a), new PeerEntry(B.address(), b), new PeerEntry(C.address(), c))));
    }

    /** It has two neighbours now, and registers with the informed seed. */
    private void comeBack() {
        observe(A.address(), new Joined(A_AGAIN, 2));
        link(A_AGAIN, B);
        link(A_AGAIN, C);
    }

    @Test
    void ignoresEntriesOfAnEarlierIncarnation() {
        comeBack();
        informedSeedLists(2, 1, 1);

        assertTrue(seedsKnow.holds(), seedsKnow::explanation);
        assertEquals(
                ImmutableMap.of("listings", 3.0, "wrong", 0.0, "ghosts", 1.0, "degree-sum", 4.0),
                lists.wrongDegrees().parts());
    }

    @Test
    void requiresCorrectEntriesOfTheCurrentIncarnation() {
        comeBack();
        informedSeedLists(1, 1, 1);

        assertFalse(seedsKnow.holds());
        assertEquals("informed lists a with degree 1 instead of 2", seedsKnow.explanation());
        assertEquals(INFORMED, seedsKnow.node());
    }

    @Test
    void requiresCorrectEntriesAfterANewRegistration() {
        observe(UNINFORMED, new Registered(A_AGAIN));
        comeBack();
        informedSeedLists(2, 1, 1);

        assertEquals("uninformed lists a with degree 1 instead of 2", seedsKnow.explanation());

        observe(UNINFORMED, new ListReported(ImmutableList.of(new PeerEntry(A.address(), 2))));

        assertTrue(seedsKnow.holds(), seedsKnow::explanation);
    }

    @Test
    void ignoresAnEarlierIncarnationBeforeTheCurrentOneJoins() {
        informedSeedLists(0, 0, 0);

        assertTrue(seedsKnow.holds(), seedsKnow::explanation);
        assertEquals(2.0, lists.wrongDegrees().parts().get("ghosts"));
    }
}
