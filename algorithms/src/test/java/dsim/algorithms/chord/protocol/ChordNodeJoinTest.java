package dsim.algorithms.chord.protocol;

import static dsim.algorithms.chord.protocol.LoneNode.CLIENT;
import static dsim.algorithms.chord.protocol.LoneNode.address;
import static dsim.algorithms.chord.protocol.LoneNode.id;
import static dsim.algorithms.chord.protocol.LoneNode.peer;
import static dsim.algorithms.chord.protocol.LoneNode.peers;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FindOwner;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Found;
import dsim.algorithms.chord.protocol.ChordMessage.Body.GetNeighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Neighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Notify;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.LoneNode.Ring;
import dsim.algorithms.chord.protocol.LoneNode.Said;
import dsim.testkit.RecordingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// How a node founds a ring or joins one. Node 8 is the first node of the scenario.
class ChordNodeJoinTest {

    private static final Linked FOUNDED = new Linked(peer(8), Optional.empty(), peers(8));
    private static final Performed FAILED = new Performed(false, Optional.empty(), Optional.empty(), peers(), 0);

    private final Ring ring = new Ring(Beginning.EMPTY, 8, 21, 26, 32);

    /// The nodes through which a node tries to join, if no node ever answers.
    private static List<Address> contacts(LoneNode node, int attempts) {
        List<Address> contacts = new ArrayList<>();
        for (int i = 0; i < attempts; i++) {
            Address contact = Iterables.getOnlyElement(node.takeSaid()).to();
            contacts.add(contact);
            node.timeOut(new Peer(Envelope.ANY, contact));
            node.fire(new Timer.JoinAgain());
        }
        return contacts;
    }

    private static List<Address> addresses(int... nodes) {
        return IntStream.of(nodes).mapToObj(LoneNode::address).toList();
    }

    @Test
    void foundsTheRingIfItIsTheFirstNode() {
        LoneNode node = ring.start(8);

        assertEquals(List.of(FOUNDED), node.observed(Linked.class));
        assertEquals(List.of(), node.takeSaid());
    }

    /// The paper's example: node 26 joins between 21 and 32, and has no predecessor yet.
    @Test
    void looksUpItsOwnIdentifierAndNotifiesTheOwner() {
        LoneNode node = ring.start(26);

        node.answer(peer(8), new Found(peers(), peers(21)));
        node.answer(peer(21), new Found(peers(32), peers()));
        node.answer(peer(32), new Neighbours(Optional.of(peer(21)), peers(8)));
        node.answer(peer(32), new Neighbours(Optional.of(peer(21)), peers(8)));

        assertEquals(
                List.of(
                        new Said(peer(8), new FindOwner(id(26))),
                        new Said(peer(21), new FindOwner(id(26))),
                        new Said(peer(32), new GetNeighbours()), // ends the lookup
                        new Said(peer(32), new GetNeighbours()), // copies the successor list
                        new Said(peer(32), new Notify())),
                node.takeSaid());
        assertEquals(List.of(new Linked(peer(26), Optional.empty(), peers(32))), node.observed(Linked.class));
    }

    @Test
    void failsAClientsRequestAndIgnoresMembersUntilItHasJoined() {
        LoneNode node = ring.start(26);
        node.takeSaid();

        node.ask(peer(21), new GetNeighbours());
        node.perform(new Action.Lookup("26"));

        assertEquals(List.of(new Said(CLIENT, FAILED)), node.takeSaid());
    }

    // ---- the choice of a contact

    @Test
    void joinsOnlyThroughTheConfiguredNodeEvenIfItIsTheFirstNode() {
        ring.join = Optional.of(address(50));

        assertEquals(addresses(50, 50, 50), contacts(ring.start(8), 3));
    }

    @Test
    void joinsThroughTheConfiguredNodeIfTheScenarioHasNoOtherNode() {
        Ring alone = new Ring(Beginning.EMPTY, 8);
        alone.join = Optional.of(address(50));

        assertEquals(
                List.of(new Said(address(50), new FindOwner(id(8)))),
                alone.start(8).takeSaid());
    }

    @Test
    void triesOnlyTheFirstNodeIfRecoveryIsOff() {
        ring.recover = false;

        assertEquals(addresses(8, 8, 8, 8, 8, 8), contacts(ring.start(26), 6));
    }

    /// Thirty random draws miss one of three nodes with a probability below 3 · (2/3)^30, or 2 in 100,000.
    @Test
    void joinsThroughRandomOtherNodesAfterACrash() {
        ring.begin = Beginning.COMPLETE;

        LoneNode restarted = ring.start(ring.start(8).context.afterCrash());

        assertEquals(Set.copyOf(addresses(21, 26, 32)), Set.copyOf(contacts(restarted, 30)));
    }

    @Test
    void doesNotFoundASecondRingAfterACrash() {
        LoneNode restarted = ring.start(ring.start(8).context.afterCrash());

        assertEquals(List.of(), restarted.observed(Linked.class));
        assertEquals(List.of(new FindOwner(id(8))), Lists.transform(restarted.takeSaid(), Said::body));
    }

    @Test
    void foundsTheRingAgainAfterACrashIfItIsTheOnlyNode() {
        Ring alone = new Ring(Beginning.EMPTY, 8);

        LoneNode restarted = alone.start(alone.start(8).context.afterCrash());

        assertEquals(List.of(FOUNDED), restarted.observed(Linked.class));
    }

    // ---- a first node whose ring may already exist in other processes

    private static LoneNode startBesideOtherProcesses(Ring ring) {
        RecordingContext<ChordMessage, Timer> context = new RecordingContext<>(address(8));
        context.addOtherProcesses();
        return ring.start(context);
    }

    @Test
    void asksAllOtherNodesBeforeItFoundsARing() {
        LoneNode node = startBesideOtherProcesses(ring);

        assertEquals(
                List.of(
                        new Said(peer(21), new GetNeighbours()),
                        new Said(peer(26), new GetNeighbours()),
                        new Said(peer(32), new GetNeighbours())),
                node.takeSaid());
        assertEquals(List.of(), node.observed(Linked.class));
    }

    @Test
    void foundsARingAtOnceIfThereIsNoNodeToAsk() {
        LoneNode node = startBesideOtherProcesses(new Ring(Beginning.EMPTY, 8));

        assertEquals(List.of(FOUNDED), node.observed(Linked.class));
    }

    @Test
    void joinsThroughTheNodeThatIsAlreadyInARing() {
        LoneNode node = startBesideOtherProcesses(ring);
        node.takeSaid();

        node.answer(peer(26), new Neighbours(Optional.of(peer(21)), peers(32)));

        assertEquals(List.of(new Said(peer(26), new FindOwner(id(8)))), node.takeSaid());
        assertEquals(List.of(), node.observed(Linked.class));
    }

    @Test
    void handlesPostponedMessagesInOrderWhenItHasFoundedTheRing() {
        LoneNode node = startBesideOtherProcesses(ring);
        node.takeSaid();
        node.receive(peer(32), new Envelope(id(8), peer(32), 0, new Notify()));
        node.ask(peer(21), new GetNeighbours());

        peers(21, 26, 32).forEach(node::timeOut);

        assertEquals(List.of(new Said(peer(21), new Neighbours(Optional.of(peer(32)), peers(8)))), node.takeSaid());
    }

    @Test
    void postponesNothingAfterItHasFailedAndReturned() {
        ring.session = Optional.of(Duration.ofHours(1));
        LoneNode node = startBesideOtherProcesses(ring);
        node.fire(new Timer.Fail());
        node.fire(new Timer.Return());
        node.takeSaid();

        node.perform(new Action.Lookup("8"));

        assertEquals(List.of(new Said(CLIENT, FAILED)), node.takeSaid());
    }
}
