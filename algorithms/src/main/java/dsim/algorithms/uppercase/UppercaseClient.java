package dsim.algorithms.uppercase;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.GroupContext;
import dsim.algorithms.uppercase.Uppercase.ClientConfig;
import dsim.algorithms.uppercase.Uppercase.Protocol;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.algorithms.uppercase.UppercaseObservation.Cut;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;

/// Sends one text and waits for the answer. Over UDP that is one datagram; over TCP it ends when the server closes.
public final class UppercaseClient implements Actor<Text, UppercaseClient.Timer> {

    public enum Timer {
        ANSWER_TIMEOUT
    }

    /// A server that sends more characters is not waited for.
    private static final int ANSWER_MAX = 1 << 16;

    private final ClientConfig config;
    private final Context<Text, Timer> context;
    private String answer = "";
    private boolean isFinished;

    public UppercaseClient(GroupContext<ClientConfig> group, Context<Text, Timer> context) {
        this.config = group.config();
        this.context = context;
    }

    @Override
    public void onStart() {
        context.emit(new Asked(config.server()));
        context.send(config.server(), Text.of(config.text()));
        context.setTimer(Timer.ANSWER_TIMEOUT, config.answerWithin());
    }

    @Override
    public void onMessage(Address server, Text message) {
        answer += message.text();
        if (config.transport() == Protocol.UDP || answer.length() > ANSWER_MAX) {
            finish("");
        }
    }

    @Override
    public void onDisconnect(Address server, DisconnectReason why) {
        finish(
                why == DisconnectReason.CLOSED
                        ? "the server closed the connection without an answer"
                        : context.describe(why));
    }

    @Override
    public void onTimer(Timer timeout) {
        finish("no answer within " + config.answerWithin().toMillis() + " ms");
    }

    private void finish(String failure) {
        if (isFinished) {
            return;
        }
        isFinished = true;
        context.cancelTimer(Timer.ANSWER_TIMEOUT);
        if (answer.isEmpty()) {
            context.emit(new Failed(failure));
            return;
        }
        int missing =
                Text.of(config.text()).capitals().bytes() - Text.of(answer).bytes();
        if (missing > 0) {
            context.emit(new Cut(missing));
        }
        context.emit(new Answered(answer));
    }
}
