package dsim.algorithms.gcd.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.actor.Observation;
import dsim.algorithms.gcd.protocol.GcdClient.Timer;
import dsim.algorithms.gcd.protocol.GcdObservation.Finished;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdRefused;
import dsim.algorithms.gcd.protocol.GcdObservation.GcdUnreachable;
import dsim.algorithms.gcd.protocol.GcdObservation.ListReceived;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberAnswered;
import dsim.algorithms.gcd.protocol.GcdObservation.MemberUnreachable;
import dsim.algorithms.gcd.protocol.GroupMessage.Addresses;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.ListRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The client of lab 1 without a network: the messages that it sends, and its observations. */
class GcdClientTest {

    private static final Address GCD = Address.of("127.0.0.1", 23600);
    private static final Address ONE = Address.of("127.0.0.1", 1);
    private static final Address TWO = Address.of("127.0.0.1", 2);

    private final RecordingContext<GroupMessage, Timer> context = new RecordingContext<>(Address.of("127.0.0.1", 9));
    private final GcdClient client = new GcdClient(
            new GcdClient.Config(
                    GCD, Duration.ofSeconds(5), Duration.ofMillis(1500), Formats.published(Dialect.F22, 4)),
            context);

    private ImmutableList<Observation> noted() {
        return context.take(Noted.class).stream().map(Noted::fact).collect(ImmutableList.toImmutableList());
    }

    private void listed(Address... members) {
        client.onStart();
        client.onMessage(GCD, new Addresses(ImmutableList.copyOf(members)));
    }

    @Test
    void requestsTheListAndGreetsAllMembersAtOnce() {
        listed(ONE, TWO);

        assertEquals(
                ImmutableList.of(
                        new Sent(GCD, new ListRequest()), new Sent(ONE, new Hello()), new Sent(TWO, new Hello())),
                context.take(Sent.class));
    }

    @Test
    void reportsEachAnswerAndFinishesWithTheLast() {
        listed(ONE, TWO);
        context.take();

        client.onMessage(TWO, new Reply("('OK', 'hi')", true));
        client.onTimer(context.runOut(new Timer.AnswerTimeout(ONE)));

        assertEquals(
                ImmutableList.of(
                        new MemberAnswered(TWO, "('OK', 'hi')"),
                        new MemberUnreachable(ONE, "no answer within 1500 ms"),
                        new Finished()),
                noted());
    }

    @Test
    void reportsWhyAMemberDidNotAnswer() {
        listed(ONE);
        context.take();

        client.onDisconnect(ONE, DisconnectReason.CLOSED);

        assertEquals(ImmutableList.of(new MemberUnreachable(ONE, "closed without an answer"), new Finished()), noted());
    }

    @Test
    void reportsTheRefusalOfTheGcd() {
        client.onStart();
        client.onMessage(GCD, new Reply("Unexpected message: JOIN", true));

        assertEquals(ImmutableList.of(new GcdRefused("Unexpected message: JOIN"), new Finished()), noted());
    }

    @Test
    void acceptsAnEmptyList() {
        client.onStart();
        client.onMessage(GCD, new Reply("[]", true));

        assertEquals(ImmutableList.of(new ListReceived(ImmutableList.of()), new Finished()), noted());
    }

    @Test
    void reportsASilentGcdAfterATimeout() {
        client.onStart();
        client.onTimer(context.runOut(new Timer.GcdTimeout()));

        assertEquals(ImmutableList.of(new GcdUnreachable("no answer within 5000 ms"), new Finished()), noted());
    }

    @Test
    void leavesNoConnectionAndNoTimerAfterTheLastAnswer() {
        listed(ONE);

        client.onMessage(ONE, new Reply("hi", true));

        assertEquals(ImmutableList.of(new Closed(GCD), new Closed(ONE)), context.take(Closed.class));
        assertEquals(Map.of(), context.timers());
    }

    @Test
    void finishesAtOnceIfTheGcdRefusesTheConnection() {
        client.onStart();

        client.onDisconnect(GCD, DisconnectReason.REFUSED);

        assertEquals(ImmutableList.of(new GcdUnreachable("refused"), new Finished()), noted());
        assertEquals(Map.of(), context.timers());
    }
}
