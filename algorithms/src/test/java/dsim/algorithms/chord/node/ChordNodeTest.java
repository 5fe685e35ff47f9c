package dsim.algorithms.chord.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Range;
import dsim.algorithms.chord.node.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordMessage;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Request;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.wire.Dialect;
import dsim.algorithms.chord.wire.WireFormat;
import dsim.codec.Transport;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Noted;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first node of a complete ring, alone. The other nodes say only what a test lets them say. */
class ChordNodeTest {

    private static final ImmutableList<Address> NODES =
            ImmutableList.of(Address.of("n1", 1), Address.of("n2", 1), Address.of("n3", 1));
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final RecordingContext<ChordMessage, Timer> context = new RecordingContext<>(NODES.get(0));

    private Actor<ChordMessage, Timer> started(int tries) {
        ChordConfig config = new ChordConfig(
                1,
                1,
                1,
                Optional.empty(),
                ChordConfig.Beginning.COMPLETE,
                ChordConfig.Lookups.ITERATIVE,
                ChordConfig.Rules.CORRECTED,
                Range.just(SECOND),
                SECOND,
                Optional.empty(),
                Optional.empty(),
                SECOND,
                new WireFormat(Dialect.DSIM, OptionalInt.of(16), Optional.empty(), Transport.Kind.DATAGRAM),
                new Placement(Placement.Identifiers.ADDRESS, Optional.empty()),
                ChordConfig.Refresh.IN_TURN,
                ChordConfig.Bug.NONE,
                true,
                tries);
        GroupContext<ChordConfig> group =
                new GroupContext<>("n", config, ImmutableMap.of("n", NODES), ImmutableMap.of());
        Actor<ChordMessage, Timer> node = ChordNode.factory(group).create(context);
        node.onStart();
        context.take();
        return node;
    }

    /** A node's address has the same hash as the node, so the node owns this key. */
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

        node.onMessage(context.self(), lookUp(NODES.get(1)));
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
}
