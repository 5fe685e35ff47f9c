package dsim.algorithms.chord.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Range;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordMessage.Request;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The second of three nodes, alone. The other nodes say only what a test lets them say.
class ChordNodeTest {

    private static final ImmutableList<Address> NODES =
            ImmutableList.of(Address.of("n1", 1), Address.of("n2", 1), Address.of("n3", 1));
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final RecordingContext<ChordMessage, Timer> context = new RecordingContext<>(NODES.get(1));

    private Actor<ChordMessage, Timer> started(int tries) {
        return started(ChordConfig.Beginning.COMPLETE, tries);
    }

    private Actor<ChordMessage, Timer> started(ChordConfig.Beginning beginning, int tries) {
        LoneNode.Ring ring = new LoneNode.Ring(beginning, 1, 2, 3);
        ring.placement = new Placement(Placement.Identifiers.ADDRESS, Optional.empty());
        ring.bits = 16;
        ring.stabiliseEvery = Range.just(SECOND);
        ring.tries = tries;
        return ring.startActor(context);
    }

    /// A node's address has the same hash as the node, so the node owns this key.
    private static Request lookUp(Address owner) {
        return new Request(new Action.Lookup(owner.toString()));
    }

    private Optional<Timer> nextTimeout() {
        return context.timers().keySet().stream()
                .filter(Timer.Silence.class::isInstance)
                .findFirst();
    }

    private long finishedLookups() {
        return context.take(Noted.class).stream()
                .filter(noted -> noted.fact() instanceof LookedUp)
                .count();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void triesAFailingLookupAsOftenAsConfigured(int tries) {
        Actor<ChordMessage, Timer> node = started(tries);

        node.onMessage(context.self(), lookUp(NODES.getFirst()));
        for (int i = 0; i < 100; i++) {
            nextTimeout().map(context::runOut).ifPresent(node::onTimer);
        }

        assertEquals(tries, finishedLookups());
    }

    @Test
    void doesNotRepeatASuccessfulLookup() {
        started(3).onMessage(context.self(), lookUp(context.self()));

        assertEquals(1, finishedLookups());
        assertEquals(Optional.empty(), nextTimeout());
    }

    private List<Address> receivers() {
        return context.take(Sent.class).stream().map(Sent::to).toList();
    }

    private static Envelope question(BigInteger member, long call) {
        return new Envelope(member, new Peer(BigInteger.ONE, NODES.getFirst()), call, new Body.GetNeighbours());
    }

    @Test
    void joinsThroughTheFirstNodeAndInEverySecondAttemptThroughEachNodeInTurn() {
        Actor<ChordMessage, Timer> node = started(ChordConfig.Beginning.EMPTY, 1);

        for (int i = 0; i < 5; i++) {
            node.onTimer(context.runOut(nextTimeout().orElseThrow()));
            node.onTimer(context.runOut(new Timer.JoinAgain()));
        }

        assertEquals(Stream.of(0, 0, 0, 2, 0, 0).map(NODES::get).toList(), receivers());
    }

    @Test
    void givesUpACallAtOnceIfItsConnectionIsRefused() {
        Actor<ChordMessage, Timer> node = started(ChordConfig.Beginning.EMPTY, 1);

        node.onDisconnect(NODES.getFirst(), DisconnectReason.REFUSED);

        assertEquals(
                Set.of(new Timer.Stabilise(0), new Timer.JoinAgain()),
                context.timers().keySet());
    }

    @Test
    void answersOnlyNumberedCallsToItsOwnMember() {
        Actor<ChordMessage, Timer> node = started(1);

        node.onMessage(NODES.get(2), question(BigInteger.TWO, 1));
        node.onMessage(NODES.get(2), question(Envelope.ANY, 0));
        node.onMessage(NODES.get(0), question(Envelope.ANY, 2));

        assertEquals(List.of(NODES.get(0)), receivers());
    }

    @Test
    void checksBothNeighboursInEachRepair() {
        Timer repair = new Timer.Stabilise(0);

        started(1).onTimer(context.runOut(repair));

        assertEquals(Set.of(NODES.get(0), NODES.get(2)), Set.copyOf(receivers()));
        assertEquals(SECOND, context.timers().get(repair));
    }

    @Test
    void tellsBothNeighboursWhenItLeaves() {
        started(1).onMessage(context.self(), new ChordMessage.Leave());

        assertEquals(Set.of(NODES.get(0), NODES.get(2)), Set.copyOf(receivers()));
    }

    @Test
    void restsAfterAFailureAndJoinsAgainWhenItReturns() {
        Actor<ChordMessage, Timer> node = started(1);
        node.onMessage(context.self(), lookUp(NODES.getFirst()));
        context.take();

        node.onTimer(new Timer.Fail());
        assertEquals(Set.of(new Timer.Return()), context.timers().keySet());

        node.onTimer(context.runOut(new Timer.Return()));
        Envelope request =
                (Envelope) Iterables.getOnlyElement(context.take(Sent.class)).message();
        assertEquals(new Body.FindOwner(request.from().id()), request.body());
    }
}
