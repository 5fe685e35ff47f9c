package dsim.scenarios.hunt.mistakes;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithm.Tolerance;
import dsim.check.Property;
import dsim.fault.FaultKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Mutual exclusion after Ricart and Agrawala. Each node draws a ticket at its start, and enters once.
final class Mutex implements Actor<Mutex.Message, Mutex.Timer> {

    enum Bug {
        NONE,
        THROWS,
        NO_TIE_BREAK,
        COUNTS_TWICE
    }

    record Config(@Param("the planted bug") Bug bug) {}

    sealed interface Message {}

    record Request(int ticket) implements Message {}

    record Reply() implements Message {}

    enum Timer {
        ASK,
        LEAVE
    }

    private final Context<Message, Timer> context;
    private final Bug bug;
    private final List<Address> missing;
    private final Set<Address> deferred = new LinkedHashSet<>();
    private int repliesNeeded;
    private int ticket;
    private boolean hasLeft;

    private Mutex(GroupContext<Config> group, Context<Message, Timer> context) {
        this.context = context;
        bug = group.config().bug();
        missing = new ArrayList<>(group.allNodes());
        missing.remove(context.self());
        repliesNeeded = missing.size();
    }

    static Algorithm<Config, Message, Timer> algorithm() {
        return Algorithm.named("mutex", Config.class, Message.class, Mutex::new)
                .summary("a lock that needs the reply of every other node")
                .tolerates((_, _) -> Tolerance.of(FaultKind.LOSS, FaultKind.DUPLICATE, FaultKind.REORDER))
                .check("all-finished", "all nodes have finished", run -> new AllFinished(run.nodes()))
                .check("exclusive", "one node at a time holds the lock", _ -> Property.mutualExclusion())
                .role("speaker", "the node that has sent the latest message", LastSender::new)
                .build();
    }

    @Override
    public void onStart() {
        ticket = context.random("ticket").below(10);
        onTimer(Timer.ASK);
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer == Timer.LEAVE) {
            hasLeft = true;
            context.emit(new Property.Released("lock"));
            context.emit(new AllFinished.Finished());
            deferred.forEach(node -> context.send(node, new Reply()));
        } else if (repliesNeeded > 0) {
            missing.forEach(node -> context.send(node, new Request(ticket)));
            context.setTimer(Timer.ASK, Duration.ofMillis(200));
        }
    }

    @Override
    public void onMessage(Address from, Message message) {
        if (message instanceof Request request) {
            onRequest(from, request);
        } else {
            onReply(from);
        }
    }

    private void onRequest(Address from, Request request) {
        boolean winsTie = bug == Bug.NO_TIE_BREAK || context.self().compareTo(from) < 0;
        boolean isFirst = ticket == request.ticket() ? winsTie : ticket < request.ticket();
        if (isFirst && !hasLeft) {
            deferred.add(from);
        } else {
            context.send(from, new Reply());
        }
    }

    private void onReply(Address from) {
        int index = missing.indexOf(from);
        if (index >= 0 || bug == Bug.THROWS) {
            missing.remove(index); // throws
        }
        if ((index >= 0 || bug == Bug.COUNTS_TWICE) && --repliesNeeded == 0) {
            context.emit(new Property.Acquired("lock"));
            context.setTimer(Timer.LEAVE, Duration.ofMillis(300));
        }
    }
}
