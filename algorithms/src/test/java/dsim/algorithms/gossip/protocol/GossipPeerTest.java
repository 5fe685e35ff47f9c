package dsim.algorithms.gossip.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.gossip.history.Classroom;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.algorithms.gossip.protocol.GossipMessage.Accept;
import dsim.algorithms.gossip.protocol.GossipMessage.Connect;
import dsim.algorithms.gossip.protocol.GossipMessage.DeadNode;
import dsim.algorithms.gossip.protocol.GossipMessage.LinkReport;
import dsim.algorithms.gossip.protocol.GossipMessage.LivenessReply;
import dsim.algorithms.gossip.protocol.GossipMessage.LivenessRequest;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerList;
import dsim.algorithms.gossip.protocol.GossipMessage.Register;
import dsim.algorithms.gossip.protocol.GossipMessage.Reject;
import dsim.algorithms.gossip.protocol.GossipMessage.Rumour;
import dsim.algorithms.gossip.protocol.GossipPeer.Timer;
import dsim.codec.RecordTransport;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One peer alone, message by message. */
class GossipPeerTest {

    private static final Address HERE = Address.of("here", 1);
    private static final Address SEED = Address.of("seed", 1);
    private static final Address A = Address.of("a", 1);
    private static final Address B = Address.of("b", 1);
    private static final Address C = Address.of("c", 1);
    private static final Address STRANGER = Address.of("x", 1);
    private static final PeerId A1 = new PeerId(A, 1);

    private static final PeerConfig CONFIG =
            Classroom.config(ImmutableList.of(SEED), new Attachment(Rule.CAPPED_RANDOM, 2, 0, 3));

    private RecordingContext<GossipMessage, Timer> context = new RecordingContext<>(HERE);
    private GossipPeer peer = new GossipPeer(CONFIG, context);

    @BeforeEach
    void setUp() {
        peer.onStart();
    }

    private List<Address> receivers(Class<? extends GossipMessage> type) {
        return context.take(Sent.class).stream()
                .filter(sent -> type.isInstance(sent.message()))
                .map(Sent::to)
                .toList();
    }

    /** The neighbours a and b. */
    private void join() {
        peer.onMessage(SEED, new PeerList(0, 1, ImmutableList.of(new PeerEntry(A, 0), new PeerEntry(B, 0))));
        peer.onMessage(A, new Accept(1, 0));
        peer.onMessage(B, new Accept(1, 0));
        context.take();
    }

    @Test
    void waitsForAllPagesOfAList() {
        peer.onMessage(SEED, new PeerList(1, 2, ImmutableList.of(new PeerEntry(B, 0))));
        peer.onMessage(SEED, new PeerList(1, 2, ImmutableList.of(new PeerEntry(B, 0))));
        peer.onMessage(STRANGER, new PeerList(0, 1, ImmutableList.of(new PeerEntry(STRANGER, 0))));
        assertEquals(List.of(), receivers(Connect.class));

        peer.onMessage(SEED, new PeerList(0, 2, ImmutableList.of(new PeerEntry(A, 0))));

        assertEquals(Set.of(A, B), Set.copyOf(receivers(Connect.class)));
    }

    @Test
    void repeatsTheRequestToASilentSeed() {
        context.take();

        peer.onTimer(context.runOut(Timer.SEED_TIMEOUT));

        assertEquals(List.of(SEED), receivers(Register.class));
    }

    @Test
    void requestsAnotherLinkIfAPeerRefuses() {
        peer.onMessage(
                SEED,
                new PeerList(0, 1, ImmutableList.of(new PeerEntry(A, 0), new PeerEntry(B, 0), new PeerEntry(C, 0))));
        List<Address> asked = receivers(Connect.class);

        peer.onMessage(asked.get(0), new Reject());
        peer.onMessage(asked.get(1), new Accept(1, 0));

        List<Address> next = receivers(Connect.class);
        assertEquals(2, asked.size());
        assertEquals(1, next.size());
        assertTrue(!asked.contains(next.get(0)));
    }

    @Test
    void reportsAllItsLinksAtOnce() {
        peer.onMessage(SEED, new PeerList(0, 1, ImmutableList.of(new PeerEntry(A, 0), new PeerEntry(B, 0))));
        peer.onMessage(A, new Accept(1, 0));
        context.take();

        peer.onMessage(B, new Accept(1, 0));

        assertEquals(
                List.of(new Sent(SEED, new LinkReport(0, ImmutableList.of(A1, new PeerId(B, 1))))),
                context.take(Sent.class));
    }

    /** A newcomer that connects to the top half of 10,000 peers has 5,000 links to report. */
    @Test
    void splitsLongReportsIntoDatagrams() {
        RecordTransport<GossipMessage> wire = RecordTransport.datagram(GossipMessage.class);
        peer = new GossipPeer(Classroom.config(ImmutableList.of(SEED), Classroom.attachment(Rule.EVERYBODY)), context);
        peer.onStart();
        ImmutableList<PeerEntry> many = IntStream.range(0, 10_000)
                .mapToObj(i -> new PeerEntry(Address.of("a-peer-with-a-long-name-" + i, 1), 0))
                .collect(ImmutableList.toImmutableList());
        peer.onMessage(SEED, new PeerList(0, 1, many));
        context.take();

        many.forEach(listed -> peer.onMessage(listed.address(), new Accept(1, 0)));

        List<GossipMessage> told = context.take(Sent.class).stream()
                .map(sent -> (GossipMessage) sent.message())
                .toList();
        assertEquals(
                10_000,
                told.stream()
                        .mapToInt(message -> ((LinkReport) message).neighbours().size())
                        .sum());
        told.forEach(message -> assertTrue(wire.size(HERE, message) <= 65_507));
    }

    @Test
    void acceptsADuplicateRequestAndCountsItOnce() {
        join();

        peer.onMessage(C, new Connect(5));
        peer.onMessage(C, new Connect(5));

        Accept accepted = new Accept(0, 5);
        assertEquals(
                List.of(
                        new Sent(SEED, new LinkReport(0, ImmutableList.of(new PeerId(C, 5)))),
                        new Sent(C, accepted),
                        new Sent(C, accepted)),
                context.take(Sent.class));
    }

    @Test
    void refusesLinksAboveItsMaximum() {
        join();
        peer.onMessage(C, new Connect(5));
        context.take();

        peer.onMessage(STRANGER, new Connect(1));

        assertEquals(List.of(new Sent(STRANGER, new Reject())), context.take(Sent.class));
    }

    @Test
    void forwardsAMessageOnceAndNotToItsSender() {
        join();
        Rumour rumour = new Rumour(new RumourId(new PeerId(STRANGER, 1), 1), 3);

        peer.onMessage(A, rumour);
        peer.onMessage(B, rumour);
        peer.onMessage(A, rumour);

        assertEquals(List.of(new Sent(B, new Rumour(rumour.id(), 4))), context.take(Sent.class));
    }

    @Test
    void declaresANeighbourDeadAfterThreeConsecutiveMisses() {
        join();

        for (int round = 1; round <= 4; round++) {
            peer.onTimer(context.runOut(Timer.LIVENESS_CHECK));
            assertEquals(round < 4 ? List.of(A, B) : List.of(B), receivers(LivenessRequest.class), "round " + round);
            peer.onMessage(B, new LivenessReply(1));
            peer.onTimer(context.runOut(Timer.LIVENESS_TIMEOUT));
            List<Sent> reports = context.take(Sent.class).stream()
                    .filter(sent -> sent.message() instanceof DeadNode)
                    .toList();
            assertEquals(round == 3 ? List.of(new Sent(SEED, new DeadNode(A1))) : List.of(), reports, "round " + round);
        }
    }

    @Test
    void replacesADeadNeighbour() {
        join();
        for (int round = 1; round <= 3; round++) {
            peer.onTimer(context.runOut(Timer.LIVENESS_CHECK));
            peer.onMessage(B, new LivenessReply(1));
            peer.onTimer(context.runOut(Timer.LIVENESS_TIMEOUT));
        }
        assertEquals(List.of(SEED), receivers(Register.class));

        peer.onMessage(SEED, new PeerList(0, 1, ImmutableList.of(new PeerEntry(B, 1), new PeerEntry(C, 0))));

        assertEquals(List.of(C), receivers(Connect.class));
    }

    @Test
    void resetsTheMissesOfANeighbourThatAnswers() {
        join();

        for (int round = 1; round <= 5; round++) {
            peer.onTimer(context.runOut(Timer.LIVENESS_CHECK));
            peer.onMessage(B, new LivenessReply(1));
            if (round == 3) {
                peer.onMessage(A, new LivenessReply(1));
            }
            peer.onTimer(context.runOut(Timer.LIVENESS_TIMEOUT));
        }

        assertEquals(List.of(), receivers(DeadNode.class));
    }

    @Test
    void reportsTheEarlierIncarnationOfANeighbour() {
        join();

        peer.onMessage(A, new LivenessRequest(2));

        assertEquals(
                List.of(new Sent(A, new LivenessReply(0)), new Sent(SEED, new DeadNode(A1))), context.take(Sent.class));
    }

    @Test
    void ignoresAnswersToItsEarlierIncarnation() {
        peer.onMessage(SEED, new PeerList(0, 1, ImmutableList.of(new PeerEntry(A, 0))));
        context.take();

        peer.onMessage(A, new Accept(1, 99));

        assertEquals(List.of(), context.take());
    }

    @Test
    void hasANewIncarnationAfterACrash() {
        context = context.afterCrash();
        peer = new GossipPeer(CONFIG, context);

        peer.onStart();

        assertEquals(List.of(new Sent(SEED, new Register(1))), context.take(Sent.class));
    }

    @Test
    void repeatsOpenRequestsAfterTheTimeout() {
        assertEquals(Duration.ofSeconds(2), context.timers().get(Timer.SEED_TIMEOUT));
    }
}
