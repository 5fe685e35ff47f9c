package dsim.algorithms.chord.protocol;

import static dsim.algorithms.chord.protocol.LoneNode.CLIENT;
import static dsim.algorithms.chord.protocol.LoneNode.address;
import static dsim.algorithms.chord.protocol.LoneNode.id;
import static dsim.algorithms.chord.protocol.LoneNode.peer;
import static dsim.algorithms.chord.protocol.LoneNode.peers;
import static dsim.algorithms.chord.protocol.LoneNode.placedAt;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body.FindOwner;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Found;
import dsim.algorithms.chord.protocol.ChordMessage.Body.GetNeighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Neighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordMessage.Leave;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.protocol.LoneNode.Ring;
import dsim.algorithms.chord.protocol.LoneNode.Said;
import dsim.algorithms.chord.protocol.Placement.Identifiers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Two nodes with two members each: node 8 runs the members 8 and 40, and node 21 runs the members 21 and 50.
class ChordNodeWithVirtualMembersTest {

    private static final Peer MEMBER_40 = new Peer(id(40), address(8));
    private static final Peer MEMBER_50 = new Peer(id(50), address(21));

    private static Ring ring(Beginning begin) {
        Ring ring = new Ring(begin, 8, 21);
        ring.virtual = 2;
        ring.placement = placedAt(8, 40, 21, 50);
        return ring;
    }

    /// The identifiers are the last four digits that `sha1sum` prints for n8:1, n8:1/1 and n8:1/2.
    @Test
    void hashesItsAddressAndTheNumberOfEachFurtherMember() {
        Ring ring = new Ring(Beginning.COMPLETE, 8);
        ring.placement = new Placement(Identifiers.ADDRESS, Optional.empty());
        ring.bits = 16;
        ring.virtual = 3;

        LoneNode node = ring.start(8);

        assertEquals(
                List.of(id(0xabf7), id(0x9077), id(0xa7d4)),
                Lists.transform(
                        node.observed(Linked.class), linked -> linked.self().id()));
    }

    @Test
    void joinsItsSecondMemberThroughItsFirstWithoutTheNetwork() {
        LoneNode node = ring(Beginning.EMPTY).start(8);

        assertEquals(
                List.of(
                        new Linked(peer(8), Optional.empty(), peers(8)),
                        new Linked(MEMBER_40, Optional.empty(), peers(8)),
                        new Linked(peer(8), Optional.of(MEMBER_40), peers(8))),
                node.observed(Linked.class));
        assertEquals(List.of(), node.takeSaid());
    }

    /// The digests of n8:1 and n8:1/1 both end in the digit 7, so with three bits both members have the identifier 7.
    @Test
    void triesAgainLaterIfItsSecondMemberCannotJoinItsFirst() {
        Ring ring = ring(Beginning.EMPTY);
        ring.placement = new Placement(Identifiers.ADDRESS, Optional.empty());
        ring.bits = 3;

        LoneNode node = ring.start(8);

        Peer first = new Peer(id(7), address(8));
        assertEquals(
                List.of(new Linked(first, Optional.empty(), ImmutableList.of(first))), node.observed(Linked.class));
        assertEquals(Duration.ofSeconds(1), node.context.timers().get(new Timer.JoinAgain()));
    }

    @Test
    void passesARequestToTheMemberThatItNames() {
        LoneNode node = ring(Beginning.COMPLETE).start(8);

        node.receive(peer(21), new Envelope(id(40), peer(21), 1, new GetNeighbours()));

        assertEquals(
                List.of(new Said(peer(21), new Neighbours(Optional.of(peer(21)), ImmutableList.of(MEMBER_50)))),
                node.takeSaid());
    }

    @Test
    void answersOnlyOnceIfARequestIsForAnyMember() {
        LoneNode node = ring(Beginning.COMPLETE).start(8);

        node.ask(peer(21), new GetNeighbours());

        assertEquals(List.of(new Said(peer(21), new Neighbours(Optional.of(MEMBER_50), peers(21)))), node.takeSaid());
    }

    @Test
    void repairsEachMemberOnItsOwnTimer() {
        LoneNode node = ring(Beginning.COMPLETE).start(8);

        node.fire(new Timer.Stabilise(1));

        assertEquals(
                Set.of(MEMBER_40),
                Set.copyOf(Lists.transform(node.takeSent(), sent -> ((Envelope) sent.message()).from())));
    }

    @Test
    void skipsAnOwnMemberThatHasNotJoinedWithoutWaitingForIt() {
        LoneNode node = ring(Beginning.EMPTY).start(21);
        node.takeSaid();

        node.answer(peer(8), new Found(ImmutableList.of(MEMBER_50, peer(8)), peers()));

        assertEquals(List.of(new Said(peer(8), new GetNeighbours())), node.takeSaid());
    }

    /// Starts node 21. Its first member gets no answer, and its second member joins before member 8.
    private static LoneNode withOnlyMember50Joined() {
        LoneNode node = ring(Beginning.EMPTY).start(21);
        node.timeOut(peer(8));
        node.answer(peer(8), new Found(peers(8), peers()));
        node.answer(peer(8), new Neighbours(Optional.of(MEMBER_40), ImmutableList.of(MEMBER_40)));
        node.answer(peer(8), new Neighbours(Optional.of(MEMBER_40), ImmutableList.of(MEMBER_40)));
        node.takeSaid();
        return node;
    }

    @Test
    void repeatsOnlyTheJoinThatFailed() {
        LoneNode node = withOnlyMember50Joined();

        node.fire(new Timer.JoinAgain());

        assertEquals(List.of(new Said(peer(8), new FindOwner(id(21)))), node.takeSaid());
    }

    @Test
    void looksUpThroughAMemberThatHasJoined() {
        LoneNode node = withOnlyMember50Joined();

        node.perform(new Action.Lookup("60"));
        node.answer(peer(8), new Neighbours(Optional.of(MEMBER_50), ImmutableList.of(MEMBER_40)));

        assertEquals(
                List.of(new LookedUp(MEMBER_50, id(60), Optional.of(peer(8)), peers(), 0)),
                node.observed(LookedUp.class));
    }

    @Test
    void leavesOnlyWithTheMembersThatHaveJoined() {
        LoneNode node = withOnlyMember50Joined();

        node.receive(CLIENT, new Leave());

        assertEquals(List.of(new Left(MEMBER_50)), node.observed(Left.class));
    }

    @Test
    void stopsAllMembersWhenItFails() {
        Ring ring = ring(Beginning.COMPLETE);
        ring.session = Optional.of(Duration.ofHours(1));
        LoneNode node = ring.start(8);

        node.fire(new Timer.Fail());

        assertEquals(List.of(new Left(peer(8)), new Left(MEMBER_40)), node.observed(Left.class));
        assertEquals(Set.of(new Timer.Return()), node.context.timers().keySet());
    }
}
