package dsim.algorithms.chord.protocol;

import static dsim.algorithms.chord.protocol.LoneNode.CLIENT;
import static dsim.algorithms.chord.protocol.LoneNode.address;
import static dsim.algorithms.chord.protocol.LoneNode.id;
import static dsim.algorithms.chord.protocol.LoneNode.peer;
import static dsim.algorithms.chord.protocol.LoneNode.peers;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.actor.DisconnectReason;
import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Copy;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Fetch;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Fetched;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FindOwner;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Found;
import dsim.algorithms.chord.protocol.ChordMessage.Body.GetNeighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.GetSuccessor;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Leaving;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Neighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Notify;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Pointer;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordMessage.Leave;
import dsim.algorithms.chord.protocol.ChordMessage.Request;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.protocol.LoneNode.Ring;
import dsim.algorithms.chord.protocol.LoneNode.Said;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// One node of the ring that the Chord paper draws (I. Stoica et al., IEEE/ACM Trans. Networking 11(1), 2003).
/// Identifiers have six bits, and node 8 has the fingers 14, 21, 32 and 42.
class ChordNodeInRingTest {

    private static final ImmutableMap<String, String> RED = ImmutableMap.of("colour", "red");

    /// The nodes are out of order, because a scenario need not list them by identifier.
    private final Ring ring = new Ring(Beginning.COMPLETE, 42, 8, 56, 1, 32, 14, 51, 21, 48, 38);

    private static Neighbours neighbours(int predecessor, int successor) {
        return new Neighbours(Optional.of(peer(predecessor)), peers(successor));
    }

    private static Linked linked(int predecessor, int self, int successor) {
        return new Linked(peer(self), Optional.of(peer(predecessor)), peers(successor));
    }

    @Test
    void beginsWithTheNeighboursAndFingersOfThePaper() {
        LoneNode node = ring.start(8);

        assertEquals(List.of(linked(1, 8, 14)), node.observed(Linked.class));
        assertEquals(List.of(new Fingers(peer(8), peers(14, 21, 32, 42))), node.observed(Fingers.class));
        assertEquals(List.of(), node.takeSaid());
    }

    @Test
    void answersTheQuestionsOfAClassroomRingIfItFollowsClassroomRules() {
        ring.rules = ChordConfig.Rules.CLASSROOM;
        LoneNode node = ring.start(8);

        node.ask(peer(1), new GetSuccessor());

        assertEquals(List.of(new Said(peer(1), new Pointer(peer(14)))), node.takeSaid());
    }

    // ---- lookups

    /// Node 8 owns (1, 8], and its successor owns (8, 14]. A finger precedes an identifier only if it is strictly
    /// before it.
    static Stream<Arguments> knowledgeOfNode8() {
        return Stream.of(
                arguments(2, new Found(peers(8), peers())),
                arguments(8, new Found(peers(8), peers())),
                arguments(9, new Found(peers(14), peers())),
                arguments(14, new Found(peers(14), peers())),
                arguments(15, new Found(peers(), peers(14))),
                arguments(42, new Found(peers(), peers(32, 21, 14))),
                arguments(54, new Found(peers(), peers(42, 32, 21, 14))),
                arguments(1, new Found(peers(), peers(42, 32, 21, 14))));
    }

    @ParameterizedTest
    @MethodSource("knowledgeOfNode8")
    void namesTheOwnerOrTheClosestPrecedingFingers(int wanted, Found expected) {
        LoneNode node = ring.start(8);

        node.receive(peer(56), new Envelope(id(8), peer(56), 7, new FindOwner(id(wanted))));

        assertEquals(List.of(new Sent(address(56), new Envelope(id(56), peer(8), -7, expected))), node.takeSent());
    }

    @Test
    void looksUpKey54AlongThePathOfThePaper() {
        LoneNode node = ring.start(8);

        node.perform(new Action.Lookup("54"));
        node.answer(peer(42), new Found(peers(), peers(51, 48)));
        node.answer(peer(51), new Found(peers(56), peers()));
        node.answer(peer(56), neighbours(51, 1));

        Optional<Peer> owner = Optional.of(peer(56));
        assertEquals(
                List.of(
                        new Said(peer(42), new FindOwner(id(54))),
                        new Said(peer(51), new FindOwner(id(54))),
                        new Said(peer(56), new GetNeighbours()),
                        new Said(CLIENT, new Performed(true, Optional.empty(), owner, peers(42, 51), 0))),
                node.takeSaid());
        assertEquals(List.of(new LookedUp(peer(8), id(54), owner, peers(42, 51), 0)), node.observed(LookedUp.class));
    }

    @Test
    void repeatsAFailedLookupAfterOneTimeoutAndAnswersOnlyOnce() {
        ring.tries = 2;
        LoneNode node = ring.start(8);

        node.perform(new Action.Lookup("10"));
        node.timeOut(peer(14));
        node.fire(Iterables.find(node.context.timers().keySet(), Timer.Silence.class::isInstance));
        node.answer(peer(14), neighbours(8, 21));

        assertEquals(
                List.of(
                        new Said(peer(14), new GetNeighbours()),
                        new Said(peer(14), new GetNeighbours()),
                        new Said(CLIENT, new Performed(true, Optional.empty(), Optional.of(peer(14)), peers(), 0))),
                node.takeSaid());
        assertEquals(ring.answerWithin.multipliedBy(2), node.context.uptime());
    }

    @ParameterizedTest
    @EnumSource(names = "CLOSED", mode = EnumSource.Mode.EXCLUDE)
    void asksTheNextBestFingerIfAConnectionFails(DisconnectReason why) {
        LoneNode node = ring.start(8);
        node.perform(new Action.Lookup("54"));
        node.takeSaid();

        node.disconnect(peer(42), why);

        assertEquals(List.of(new Said(peer(32), new FindOwner(id(54)))), node.takeSaid());
    }

    @Test
    void stillAcceptsAnAnswerAfterThePeerHasClosedAConnection() {
        LoneNode node = ring.start(8);
        node.perform(new Action.Lookup("54"));
        node.takeSaid();

        node.disconnect(peer(42), DisconnectReason.CLOSED);
        node.answer(peer(42), new Found(peers(), peers(51)));

        assertEquals(List.of(new Said(peer(51), new FindOwner(id(54)))), node.takeSaid());
    }

    // ---- values

    private static Action put(int key) {
        return new Action.Put(ImmutableList.of(Entry.of(Integer.toString(key), RED)));
    }

    @Test
    void returnsTheValueOfAKeyThatItOwns() {
        LoneNode node = ring.start(8);
        node.receive(CLIENT, new Request(put(5)));

        node.perform(new Action.Get("5"));

        assertEquals(
                List.of(new Said(CLIENT, new Performed(true, Optional.of(RED), Optional.of(peer(8)), peers(), 0))),
                node.takeSaid());
    }

    @Test
    void stampsAChangeWithItsClock() {
        LoneNode node = ring.start(8);
        node.context.passTime(Duration.ofMillis(700));

        node.receive(CLIENT, new Request(put(5)));
        node.ask(peer(1), new Fetch(id(5)));

        assertEquals(
                List.of(new Said(peer(1), new Fetched(Optional.of(new Entry(id(5), "5", RED, 700))))), node.takeSaid());
    }

    @Test
    void doesNotLetAnOlderCopyBringARemovedValueBack() {
        LoneNode node = ring.start(8);
        node.context.passTime(Duration.ofMillis(700));
        node.receive(CLIENT, new Request(new Action.Remove("5")));

        node.ask(peer(14), new Copy(ImmutableList.of(new Entry(id(5), "5", RED, 699))));
        node.takeSaid();
        node.perform(new Action.Get("5"));

        assertEquals(
                List.of(new Said(CLIENT, new Performed(true, Optional.empty(), Optional.of(peer(8)), peers(), 0))),
                node.takeSaid());
    }

    // ---- the paper's example of stabilization: node 26 has joined between 21 and 32

    @Test
    void takesANewcomerAsPredecessorWhenItIsNotified() {
        LoneNode node = ring.start(32);

        node.receive(peer(26), new Envelope(id(32), peer(26), 0, new Notify()));

        assertEquals(List.of(linked(21, 32, 38), linked(26, 32, 38)), node.observed(Linked.class));
        assertEquals(List.of(), node.takeSaid());
    }

    @Test
    void takesANewcomerAsSuccessorWhenItStabilizes() {
        LoneNode node = ring.start(21);
        node.fire(new Timer.Stabilise(0));
        node.takeSaid();

        node.answer(peer(32), neighbours(26, 38));
        node.answer(peer(26), new Neighbours(Optional.empty(), peers(32)));

        assertEquals(
                List.of(new Said(peer(26), new GetNeighbours()), new Said(peer(26), new Notify())), node.takeSaid());
        assertEquals(List.of(linked(14, 21, 32), linked(14, 21, 26)), node.observed(Linked.class));
    }

    // ---- leaving

    @Test
    void introducesItsNeighboursToEachOtherWhenItLeaves() {
        LoneNode node = ring.start(8);

        node.receive(CLIENT, new Leave());

        Leaving leaving = new Leaving(Optional.of(peer(1)), peers(14));
        assertEquals(List.of(new Said(peer(14), leaving), new Said(peer(1), leaving)), node.takeSaid());
        assertEquals(List.of(new Left(peer(8))), node.observed(Left.class));
    }

    @Test
    void neitherAnswersNorRepairsAfterItHasLeft() {
        LoneNode node = ring.start(8);
        node.receive(CLIENT, new Leave());
        node.takeSaid();

        node.perform(new Action.Lookup("5"));
        node.ask(peer(1), new GetNeighbours());
        node.fire(new Timer.Stabilise(0));

        assertEquals(List.of(), node.takeSaid());
    }
}
