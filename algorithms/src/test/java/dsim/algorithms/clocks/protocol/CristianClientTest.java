package dsim.algorithms.clocks.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.algorithms.clocks.protocol.CristianClient.Timer;
import dsim.algorithms.clocks.wire.CristianMessage;
import dsim.algorithms.clocks.wire.CristianMessage.TimeReply;
import dsim.algorithms.clocks.wire.CristianMessage.TimeRequest;
import dsim.algorithms.clocks.wire.TimeFormat;
import dsim.algorithms.clocks.wire.Zone;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A client alone, with three tries. By Cristian's rule, the time is the server's answer plus half of the round trip.
class CristianClientTest {

    private static final Address SERVER = Address.of("server", 1);

    private final RecordingContext<CristianMessage, Timer> context = new RecordingContext<>(Address.of("client", 1));

    private CristianClient started(TimeFormat.Dialect dialect, Optional<Duration> accuracy) {
        CristianConfig config = new CristianConfig(
                SERVER,
                3,
                accuracy,
                Duration.ZERO,
                0,
                Duration.ofSeconds(5),
                Optional.empty(),
                Adjustment.STEP,
                new TimeFormat(dialect, new Zone(ZoneOffset.UTC)),
                CristianConfig.Bug.NONE,
                true,
                Optional.empty(),
                true,
                ClockOrigin.SCENARIO);
        CristianClient client =
                new CristianClient(new GroupContext<>("client", config, ImmutableMap.of(), ImmutableMap.of()), context);
        client.onStart();
        return client;
    }

    /// Answers the open request with a time that is ahead of the client's clock when it arrives.
    private void answer(CristianClient client, int roundTripMillis, int aheadMillis) {
        TimeRequest request =
                (TimeRequest) Iterables.getOnlyElement(context.take(Sent.class)).message();
        context.passTime(Duration.ofMillis(roundTripMillis));
        client.onMessage(SERVER, new TimeReply(request.attempt(), context.now().plusMillis(aheadMillis)));
    }

    private long correctionMillis() {
        return context.now().minus(context.uptime()).toEpochMilli();
    }

    @Test
    void followsTheAnswerWithTheShortestRoundTrip() {
        CristianClient client = started(TimeFormat.Dialect.OWN, Optional.empty());

        answer(client, 80, 1000);
        answer(client, 20, 2000);
        answer(client, 40, 3000);

        assertEquals(2010, correctionMillis());
    }

    @Test
    void stopsAsSoonAsAnAnswerHasTheWantedAccuracy() {
        CristianClient client = started(TimeFormat.Dialect.OWN, Optional.of(Duration.ofMillis(10)));

        answer(client, 22, 1000);
        answer(client, 20, 2000);

        assertEquals(2010, correctionMillis());
        assertEquals(List.of(), context.take(Sent.class));
    }

    @Test
    void leavesItsClockAloneIfNoAnswerHasTheWantedAccuracy() {
        CristianClient client = started(TimeFormat.Dialect.OWN, Optional.of(Duration.ofMillis(10)));

        for (int i = 0; i < 3; i++) {
            answer(client, 22, 1000);
        }

        assertEquals(0, correctionMillis());
        assertInstanceOf(NoEstimate.class, context.take(Noted.class).getLast().fact());
    }

    @Test
    void doesNotAskAgainAfterSilenceOnAConnection() {
        CristianClient client = started(TimeFormat.Dialect.EPOCH, Optional.empty());
        client.onTimer(context.runOut(Timer.CONNECTED));
        assertEquals(1, context.take(Sent.class).size());

        client.onTimer(context.runOut(Timer.ANSWER_TIMEOUT));

        assertEquals(List.of(new Closed(SERVER)), context.take(Closed.class));
        assertEquals(Set.of(Timer.SAMPLE), context.timers().keySet());
    }
}
