package dsim.algorithms.gcd.protocol;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Param;
import dsim.algorithms.gcd.protocol.GcdObservation.GreetingAnswered;
import dsim.algorithms.gcd.protocol.GroupMessage.Greeting;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.InvalidRequest;
import dsim.algorithms.gcd.protocol.GroupMessage.Reply;
import dsim.algorithms.pickle.PythonText;
import dsim.codec.Deadlines;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A member of lab 1: answers greetings at once, late or never.
///
/// Source: the published member of CPSC 5520, fall 2019. Departures: many connections at once, and a request may come
/// in pieces.
public final class GcdMember implements Actor<GroupMessage, GcdMember.AnswerDue> {

    public record AnswerDue(Address client) {}

    public record Config(
            @Param(value = "delay of answers", byDefault = "0s", absent = "never", bare = "1.6s")
            Optional<Duration> answersAfter,

            MessageFormat format) {

        /// Connections stay open until the answer is due.
        public Deadlines deadlines() {
            Duration delay = answersAfter.orElse(Duration.ZERO);
            return Deadlines.DEFAULT
                    .withIdle(Duration.ofSeconds(30).plus(delay))
                    .withLinger(Duration.ofSeconds(10).plus(delay));
        }
    }

    private final Optional<Duration> answersAfter;
    private final Context<GroupMessage, AnswerDue> context;
    private final Map<Address, GroupMessage> answers = new HashMap<>();

    public GcdMember(Config config, Context<GroupMessage, AnswerDue> context) {
        this.answersAfter = config.answersAfter();
        this.context = context;
    }

    @Override
    public void onMessage(Address from, GroupMessage message) {
        if (answersAfter.isEmpty()) {
            return;
        }
        answers.put(from, answer(from, message));
        if (answersAfter.get().isZero()) {
            onTimer(new AnswerDue(from));
        } else {
            context.setTimer(new AnswerDue(from), answersAfter.get());
        }
    }

    private static GroupMessage answer(Address from, GroupMessage message) {
        if (message instanceof Hello) {
            return Greeting.to(from);
        } else if (message instanceof InvalidRequest invalid) {
            return invalid.answer();
        }
        throw new AssertionError("unhandled: " + message);
    }

    @Override
    public void onTimer(AnswerDue timer) {
        GroupMessage answer = answers.remove(timer.client());
        if (answer != null) {
            String text = answer instanceof Greeting greeting ? greeting.text() : ((Reply) answer).text();
            context.emit(new GreetingAnswered(timer.client(), PythonText.line(text.strip())));
            context.send(timer.client(), answer);
            context.close(timer.client());
        }
    }

    /// A client that has closed its side still gets its answer.
    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (why != DisconnectReason.CLOSED) {
            answers.remove(peer);
            context.cancelTimer(new AnswerDue(peer));
        }
    }
}
