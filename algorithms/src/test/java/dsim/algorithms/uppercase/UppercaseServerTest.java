package dsim.algorithms.uppercase;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithms.uppercase.Uppercase.Protocol;
import dsim.algorithms.uppercase.Uppercase.ServerConfig;
import dsim.algorithms.uppercase.UppercaseServer.Timer;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Sent;
import dsim.testkit.RecordingContext.Effect.TimerSet;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UppercaseServerTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Address FIRST = Address.of("first", 1);
    private static final Address SECOND_CLIENT = Address.of("second", 1);

    @Test
    void answersOneClientAfterTheOther() {
        RecordingContext<Text, Timer> context = new RecordingContext<>(Address.of("server", 1));
        UppercaseServer server = new UppercaseServer(
                new GroupContext<>(
                        "server", new ServerConfig(Protocol.TCP, SECOND), ImmutableMap.of(), ImmutableMap.of()),
                context);

        server.onMessage(FIRST, Text.of("straße"));
        server.onMessage(SECOND_CLIENT, Text.of("b"));
        server.onTimer(Timer.DONE);
        server.onTimer(Timer.DONE);

        assertEquals(
                List.of(
                        new TimerSet(Timer.DONE, SECOND),
                        new Sent(FIRST, Text.of("STRASSE")),
                        new Closed(FIRST),
                        new TimerSet(Timer.DONE, SECOND),
                        new Sent(SECOND_CLIENT, Text.of("B")),
                        new Closed(SECOND_CLIENT)),
                context.take());
    }

    @Test
    void doesNotDelayItsFirstAnswerWhenASecondClientArrives() {
        RecordingContext<Text, Timer> context = new RecordingContext<>(Address.of("server", 1));
        UppercaseServer server = new UppercaseServer(
                new GroupContext<>(
                        "server", new ServerConfig(Protocol.TCP, SECOND), ImmutableMap.of(), ImmutableMap.of()),
                context);
        server.onMessage(FIRST, Text.of("a"));
        context.passTime(Duration.ofMillis(400));

        server.onMessage(SECOND_CLIENT, Text.of("b"));

        assertEquals(ImmutableMap.of(Timer.DONE, Duration.ofMillis(600)), context.timers());
    }
}
