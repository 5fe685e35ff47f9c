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
import java.util.List;

/// A token goes round three times. It counts its hops, and a node repeats it until the next node has acknowledged it.
final class TokenRing implements Actor<TokenRing.Message, TokenRing.Timer> {

    enum Bug {
        NONE,
        THROWS,
        FORGETS_TIMER,
        TAKES_COPY
    }

    record Config(@Param("the planted bug") Bug bug) {}

    sealed interface Message {}

    record Token(int hop) implements Message {}

    record Ack(int hop) implements Message {}

    enum Timer {
        LEAVE,
        REPEAT
    }

    private static final int ROUNDS = 3;

    private final Context<Message, Timer> context;
    private final Bug bug;
    private final List<Address> ring;
    private int hop = -1;

    private TokenRing(GroupContext<Config> group, Context<Message, Timer> context) {
        this.context = context;
        bug = group.config().bug();
        ring = group.allNodes();
    }

    static Algorithm<Config, Message, Timer> algorithm() {
        return Algorithm.named("token-ring", Config.class, Message.class, TokenRing::new)
                .summary("a lock that goes round")
                .tolerates((_, _) -> Tolerance.of(FaultKind.LOSS, FaultKind.DUPLICATE, FaultKind.REORDER))
                .check("all-finished", "all nodes have finished", run -> new AllFinished(run.nodes()))
                .check("exclusive", "one node at a time holds the lock", _ -> Property.mutualExclusion())
                .role("speaker", "the node that has sent the latest message", LastSender::new)
                .build();
    }

    @Override
    public void onStart() {
        if (ring.getFirst().equals(context.self())) {
            enter(0);
        }
    }

    @Override
    public void onMessage(Address from, Message message) {
        if (message instanceof Token token) {
            context.send(from, new Ack(token.hop()));
            if (token.hop() < ROUNDS * ring.size() && (token.hop() > hop || bug == Bug.TAKES_COPY)) {
                enter(token.hop());
            }
        } else if (message.equals(new Ack(hop + 1))) {
            context.cancelTimer(Timer.REPEAT);
        }
    }

    private void enter(int newHop) {
        hop = newHop;
        context.cancelTimer(Timer.REPEAT);
        context.emit(new Property.Acquired("lock"));
        context.setTimer(Timer.LEAVE, Duration.ofMillis(150));
        if (hop / ring.size() == ROUNDS - 1) {
            context.emit(new AllFinished.Finished());
        }
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer == Timer.LEAVE) {
            context.emit(new Property.Released("lock"));
        }
        int next = ring.indexOf(context.self()) + 1;
        context.send(ring.get(bug == Bug.THROWS ? next : next % ring.size()), new Token(hop + 1)); // throws
        if (timer == Timer.LEAVE || bug != Bug.FORGETS_TIMER) {
            context.setTimer(Timer.REPEAT, Duration.ofMillis(200));
        }
    }
}
