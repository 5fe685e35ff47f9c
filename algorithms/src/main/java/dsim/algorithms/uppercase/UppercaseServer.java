package dsim.algorithms.uppercase;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.GroupContext;
import dsim.algorithms.uppercase.Uppercase.ServerConfig;
import dsim.algorithms.uppercase.UppercaseObservation.Cut;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/// Answers each text in capitals, one client after the other.
public final class UppercaseServer implements Actor<Text, UppercaseServer.Timer> {

    public enum Timer {
        /// The first request in the queue is done.
        DONE
    }

    private record Request(Address client, Text text) {}

    private final Duration serviceTime;
    private final Context<Text, Timer> context;
    private final Queue<Request> queue = new ArrayDeque<>();

    public UppercaseServer(GroupContext<ServerConfig> group, Context<Text, Timer> context) {
        this.serviceTime = group.config().serviceTime();
        this.context = context;
    }

    @Override
    public void onMessage(Address client, Text text) {
        if (text.cutBytes() > 0) {
            context.emit(new Cut(text.cutBytes()));
        }
        queue.add(new Request(client, text));
        if (queue.size() == 1) {
            context.setTimer(Timer.DONE, serviceTime);
        }
    }

    @Override
    public void onTimer(Timer done) {
        Request request = queue.remove();
        context.send(request.client(), request.text().capitals());
        context.close(request.client());
        if (!queue.isEmpty()) {
            context.setTimer(Timer.DONE, serviceTime);
        }
    }
}
