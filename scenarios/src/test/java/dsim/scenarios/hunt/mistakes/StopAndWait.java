package dsim.scenarios.hunt.mistakes;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithm.Tolerance;
import dsim.fault.FaultKind;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The first node sends numbered packets to the last node, and repeats each packet until it is acknowledged.
final class StopAndWait implements Actor<StopAndWait.Message, StopAndWait.Timer> {

    enum Bug {
        NONE,
        THROWS,
        FORGETS_TIMER,
        LOSES_STATE
    }

    record Config(@Param("the planted bug") Bug bug) {}

    sealed interface Message {}

    record Data(int number) implements Message {}

    record Ack(int number) implements Message {}

    enum Timer {
        SEND
    }

    private static final int PACKETS = 10;

    private final Context<Message, Timer> context;
    private final Bug bug;
    private final List<Address> nodes;
    private final Map<Integer, Data> unacknowledged = new HashMap<>();
    private int next;

    private StopAndWait(GroupContext<Config> group, Context<Message, Timer> context) {
        this.context = context;
        bug = group.config().bug();
        nodes = group.allNodes();
    }

    static Algorithm<Config, Message, Timer> algorithm() {
        return Algorithm.named("stop-and-wait", Config.class, Message.class, StopAndWait::new)
                .summary("a transfer of one packet at a time")
                .tolerates(
                        (_, _) -> Tolerance.of(FaultKind.CRASH, FaultKind.LOSS, FaultKind.DUPLICATE, FaultKind.REORDER))
                .check("all-finished", "all nodes have finished", run -> new AllFinished(run.nodes()))
                .role("speaker", "the node that has sent the latest message", LastSender::new)
                .build();
    }

    @Override
    public void onStart() {
        next = (Integer) context.restoredState().orElse(0);
        if (nodes.getFirst().equals(context.self())) {
            onTimer(Timer.SEND);
        }
    }

    @Override
    public void onTimer(Timer timer) {
        if (next < PACKETS) {
            context.send(nodes.getLast(), unacknowledged.computeIfAbsent(next, Data::new));
            if (bug != Bug.FORGETS_TIMER) {
                context.setTimer(Timer.SEND, Duration.ofMillis(200));
            }
        }
    }

    @Override
    public void onMessage(Address from, Message message) {
        if (message instanceof Data data && data.number() <= next) {
            advanceTo(Math.max(next, data.number() + 1));
            context.send(from, new Ack(data.number()));
        } else if (message instanceof Ack ack && (unacknowledged.containsKey(ack.number()) || bug == Bug.THROWS)) {
            advanceTo(unacknowledged.remove(ack.number()).number() + 1); // throws
            context.setTimer(Timer.SEND, Duration.ofMillis(150));
        }
    }

    private void advanceTo(int number) {
        next = number;
        if (bug != Bug.LOSES_STATE) {
            context.persist(next);
        }
        if (next == PACKETS) {
            context.emit(new AllFinished.Finished());
        }
    }
}
