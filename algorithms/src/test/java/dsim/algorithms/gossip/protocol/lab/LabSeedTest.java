package dsim.algorithms.gossip.protocol.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithms.gossip.protocol.lab.LabSeed.Timer;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.ConfirmedDeath;
import dsim.algorithms.gossip.wire.LabMessage.DeadNode;
import dsim.algorithms.gossip.wire.LabMessage.DeathVote;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.PeerList;
import dsim.algorithms.gossip.wire.LabMessage.PeerVote;
import dsim.algorithms.gossip.wire.LabMessage.ProposedDeath;
import dsim.algorithms.gossip.wire.LabMessage.ProposedPeer;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import dsim.algorithms.gossip.wire.LabMessage.SeedHello;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A seed among five that vote. */
class LabSeedTest {

    private static final Form FORM = new Form(Dialect.FRAMED_JSON, "");
    private static final Address LOWER = at(5001);
    private static final Address SELF = at(5003);
    private static final ImmutableList<Address> HIGHER = ImmutableList.of(at(5004), at(5005));
    private static final Address PEER = at(6001);

    private final RecordingContext<LabMessage, Timer> context = new RecordingContext<>(SELF);
    private final LabSeed seed = new LabSeed(
            new GroupContext<>(
                    "seed",
                    new LabSeed.Config(
                            Dialect.HANDOUT,
                            Optional.of(ImmutableList.of(LOWER, at(5002), SELF, HIGHER.get(0), HIGHER.get(1))),
                            false,
                            true),
                    ImmutableMap.of("seed", ImmutableList.of(SELF)),
                    ImmutableMap.of()),
            context);

    private static Address at(int port) {
        return Address.of("127.0.0.1", port);
    }

    /** The receivers of messages of a type since the last call. */
    private List<Address> receivers(Class<? extends LabMessage> type) {
        return context.take(Sent.class).stream()
                .filter(sent -> type.isInstance(sent.message()))
                .map(Sent::to)
                .toList();
    }

    @BeforeEach
    void start() {
        seed.onStart();
    }

    @Test
    void connectsToSeedsWithHigherPorts() {
        assertEquals(HIGHER, receivers(SeedHello.class));
    }

    @Test
    void listsANewPeerWhenMoreThanHalfOfTheSeedsAgree() {
        seed.onMessage(LOWER, new SeedHello(FORM, LOWER));
        context.take();
        seed.onMessage(PEER, new Register(FORM, PEER));
        ImmutableList<Sent> proposals = context.take(Sent.class);
        String request = ((ProposedPeer) proposals.get(0).message()).request();

        seed.onMessage(LOWER, new PeerVote(FORM, request, LOWER));
        seed.onMessage(LOWER, new PeerVote(FORM, request, LOWER));
        List<Address> afterOne = receivers(PeerList.class);
        seed.onMessage(HIGHER.get(0), new PeerVote(FORM, request, HIGHER.get(0)));
        List<Address> afterTwo = receivers(PeerList.class);
        seed.onMessage(PEER, new Register(FORM, PEER));

        assertEquals(
                ImmutableList.of(HIGHER.get(0), HIGHER.get(1), LOWER),
                proposals.stream().map(Sent::to).toList());
        assertEquals(ImmutableList.of(), afterOne);
        assertEquals(ImmutableList.of(PEER), afterTwo);
        assertEquals(ImmutableList.of(), receivers(ProposedPeer.class));
    }

    @Test
    void proposesWaitingPeersToASeedThatConnectsLater() {
        seed.onMessage(PEER, new Register(FORM, PEER));
        context.take();

        seed.onMessage(LOWER, new SeedHello(FORM, LOWER));

        assertEquals(ImmutableList.of(LOWER), receivers(ProposedPeer.class));
    }

    @Test
    void confirmsADeathWhenMoreThanHalfOfTheSeedsAgree() {
        seed.onMessage(LOWER, new ProposedPeer(FORM, "reg", PEER, LOWER));
        context.take();
        seed.onMessage(at(6002), new DeadNode(FORM, PEER, "1797522218.58", at(6002)));
        String request = context.take(Sent.class).stream()
                .map(sent -> ((ProposedDeath) sent.message()).request())
                .findFirst()
                .orElseThrow();

        seed.onMessage(HIGHER.get(0), new DeathVote(FORM, request, PEER, HIGHER.get(0)));
        List<Address> afterOne = receivers(ConfirmedDeath.class);
        seed.onMessage(HIGHER.get(1), new DeathVote(FORM, request, PEER, HIGHER.get(1)));

        assertEquals(ImmutableList.of(), afterOne);
        assertEquals(HIGHER, receivers(ConfirmedDeath.class));
    }

    /** The published peer reads from the connection after its update, and has no timeout. */
    @Test
    void closesTheConnectionAfterAnUpdateOfADegree() {
        context.take();
        Form form = new Form(Dialect.DEGREES, "");

        seed.onMessage(
                PEER,
                Dialect.DEGREES.texts().read(form, "UPDATE:127.0.0.1:6001:1").orElseThrow());

        assertEquals(List.of(new Closed(PEER)), context.take());
    }

    @Test
    void closesTheConnectionOfAPeerThatGetsTooFewVotes() {
        seed.onMessage(PEER, new Register(FORM, PEER));
        context.take();

        seed.onTimer(context.runOut(Timer.VOTES_OVERDUE));

        assertEquals(List.of(new Closed(PEER)), context.take());
    }
}
