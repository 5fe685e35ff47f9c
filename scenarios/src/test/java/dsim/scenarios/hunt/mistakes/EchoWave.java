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
import java.util.ArrayList;
import java.util.List;

/// The first node counts all nodes with a wave down a binary tree. A node asks its children until they have answered.
final class EchoWave implements Actor<EchoWave.Message, EchoWave.Timer> {

    enum Bug {
        NONE,
        SILENT_LEAF,
        COUNTS_TWICE,
        ENDLESS
    }

    record Config(@Param("the planted bug") Bug bug) {}

    sealed interface Message {}

    record Explore() implements Message {}

    record Echo(int nodes) implements Message {}

    enum Timer {
        ASK
    }

    private final Context<Message, Timer> context;
    private final Bug bug;
    private final List<Address> tree;
    private final int index;
    private final List<Address> missing;
    private int count = 1;

    private EchoWave(GroupContext<Config> group, Context<Message, Timer> context) {
        this.context = context;
        bug = group.config().bug();
        tree = group.allNodes();
        index = tree.indexOf(context.self());
        missing = new ArrayList<>(tree.stream().skip(2L * index + 1).limit(2).toList());
    }

    static Algorithm<Config, Message, Timer> algorithm() {
        return Algorithm.named("echo-wave", Config.class, Message.class, EchoWave::new)
                .summary("a wave that counts the nodes")
                .tolerates((_, _) -> Tolerance.of(FaultKind.LOSS, FaultKind.DUPLICATE, FaultKind.REORDER))
                .check("all-finished", "all nodes have finished", run -> new AllFinished(run.nodes()))
                .role("speaker", "the node that has sent the latest message", LastSender::new)
                .build();
    }

    @Override
    public void onStart() {
        if (index == 0) {
            onTimer(Timer.ASK);
        }
    }

    @Override
    public void onTimer(Timer timer) {
        if (!missing.isEmpty()) {
            missing.forEach(child -> context.send(child, new Explore()));
            context.setTimer(Timer.ASK, Duration.ofMillis(200));
        }
    }

    @Override
    public void onMessage(Address from, Message message) {
        if (message instanceof Echo echo) {
            onEcho(from, echo);
        } else if (!missing.isEmpty()) {
            onTimer(Timer.ASK);
        } else if (bug != Bug.SILENT_LEAF) {
            answer();
        }
    }

    private void onEcho(Address child, Echo echo) {
        if (missing.remove(child) || bug == Bug.COUNTS_TWICE) {
            count += echo.nodes();
            if (missing.isEmpty()) {
                answer();
            }
        } else if (bug == Bug.ENDLESS) {
            context.send(child, new Explore());
        }
    }

    /// The root finishes only with the right count.
    private void answer() {
        if (index > 0) {
            context.send(tree.get((index - 1) / 2), new Echo(count));
        }
        if (index > 0 || count == tree.size()) {
            context.emit(new AllFinished.Finished());
        }
    }
}
