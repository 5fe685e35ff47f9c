package dsim.algorithms.gcd.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithms.gcd.protocol.GcdObservation.GreetingAnswered;
import dsim.algorithms.gcd.protocol.GroupMessage.Greeting;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.InvalidRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One member of lab 1: at once, late, never. */
class GcdMemberTest {

    private static final Address CLIENT = Address.of("127.0.0.1", 33808);

    private final RecordingContext<GroupMessage, GcdMember.AnswerDue> context =
            new RecordingContext<>(Address.of("127.0.0.1", 23015));

    private GcdMember member(Optional<Duration> answersAfter) {
        return new GcdMember(new GcdMember.Config(answersAfter, Formats.published(Dialect.F22, 4)), context);
    }

    @Test
    void answersAGreetingAndCloses() {
        member(Optional.of(Duration.ZERO)).onMessage(CLIENT, new Hello());

        String answer = "Happy to meet you, ('127.0.0.1', 33808)";
        assertEquals(
                ImmutableList.of(
                        new Noted(new GreetingAnswered(CLIENT, answer)),
                        new Sent(CLIENT, new Greeting(answer)),
                        new Closed(CLIENT)),
                context.take());
    }

    @Test
    void answersAnUnexpectedMessage() {
        Reply answer = new Reply("Unexpected message: NOPE", true);
        member(Optional.of(Duration.ZERO)).onMessage(CLIENT, new InvalidRequest(answer));

        assertEquals(ImmutableList.of(new Sent(CLIENT, answer)), context.take(Sent.class));
    }

    @Test
    void answersLateAfterAHalfClosedConnection() {
        GcdMember member = member(Optional.of(Duration.ofMillis(1600)));
        member.onMessage(CLIENT, new Hello());
        assertEquals(ImmutableList.of(), context.take(Sent.class));

        member.onDisconnect(CLIENT, DisconnectReason.CLOSED);
        member.onTimer(context.runOut(new GcdMember.AnswerDue(CLIENT)));

        assertEquals(1, context.take(Sent.class).size());
    }

    @Test
    void forgetsAClientWhoseConnectionFailed() {
        GcdMember member = member(Optional.of(Duration.ofMillis(1600)));
        member.onMessage(CLIENT, new Hello());

        member.onDisconnect(CLIENT, DisconnectReason.RESET);

        assertEquals(0, context.timers().size());
    }

    @Test
    void neverAnswersIfConfigured() {
        member(Optional.empty()).onMessage(CLIENT, new Hello());

        assertEquals(ImmutableList.of(), context.take());
    }
}
