package dsim.live;

import com.google.common.collect.ImmutableList;
import dsim.check.Basis.Period;
import dsim.live.control.Contacts;
import dsim.live.control.Conversation;
import dsim.live.control.HostControl;
import dsim.live.control.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Implements the control of a host on its sockets.
@SuppressWarnings("FutureReturnValueIgnored") // the sockets report the exceptions of tasks
final class Control implements HostControl<Input.Planned> {

    private record Task(long nanos, long order, Runnable work) {}

    private final Sockets sockets;
    private final Function<String, LiveNode> nodes;

    /// The event loop alone would not keep the order of tasks with the same time.
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::nanos).thenComparingLong(Task::order));

    private final List<LiveNode> startingAtOnce = new ArrayList<>();
    private final List<Runnable> afterStarts = new ArrayList<>();

    private long added;
    private boolean hasBegun;
    private long taskBegunAt;
    private @Nullable Future<?> wake;

    Control(Sockets sockets, Function<String, LiveNode> nodes) {
        this.sockets = sockets;
        this.nodes = nodes;
    }

    /// Starts a node after a delay, and before the other tasks of that time.
    void start(LiveNode node, long afterNanos) {
        if (afterNanos == 0) {
            startingAtOnce.add(node);
        } else {
            tasks.add(new Task(afterNanos, Long.MIN_VALUE + added++, () -> {
                sockets.listenAgain(node);
                sockets.admit(node);
            }));
        }
    }

    /// Starts the nodes without a delay, and schedules the tasks that were added before the run. Called on the event
    /// loop.
    void begin() {
        startingAtOnce.forEach(sockets::admit);
        afterStarts.forEach(this::run);
        hasBegun = true;
        scheduleNext();
    }

    @Override
    public long nanos() {
        return sockets.nanos();
    }

    @Override
    public void at(long nanos, Runnable task) {
        tasks.add(new Task(nanos, added++, task));
        scheduleNext();
    }

    /// Each task gets its own turn of the event loop, because a closed port is free for a restart only in the next
    /// turn.
    private void scheduleNext() {
        if (wake != null) {
            wake.cancel(false);
        }
        if (hasBegun && !tasks.isEmpty()) {
            wake = sockets.schedule(this::runNext, tasks.element().nanos() - nanos());
        }
    }

    private void runNext() {
        wake = null;
        run(tasks.remove().work());
        scheduleNext();
    }

    private void run(Runnable task) {
        sockets.run(at -> {
            taskBegunAt = at;
            task.run();
        });
    }

    @Override
    public void afterStarts(Runnable task) {
        afterStarts.add(task);
    }

    @Override
    public void follow(Script planned) {
        sockets.follow(planned);
    }

    @Override
    public long carryOut(String name, Input.Planned step) {
        LiveNode node = nodes.apply(name);
        LongConsumer work = at -> node.carryOut(at, step);
        switch (step.act()) {
            case REQUEST -> sockets.runOrDefer(node, taskBegunAt, work);
            case FAULT, FAULT_END -> work.accept(taskBegunAt);
            case RESTART, RESTART_WITHOUT_STATE -> {
                sockets.listenAgain(node);
                work.accept(taskBegunAt);
                sockets.followState(node, taskBegunAt);
            }
            case CRASH, PAUSE, RESUME -> {
                work.accept(taskBegunAt);
                sockets.followState(node, taskBegunAt);
            }
        }
        return taskBegunAt;
    }

    @Override
    public boolean isUp(String node) {
        return nodes.apply(node).isUp();
    }

    @Override
    public boolean isCrashed(String node) {
        return nodes.apply(node).isCrashed();
    }

    @Override
    public boolean isIdle() {
        return tasks.isEmpty() && sockets.isIdle();
    }

    @Override
    public Contacts contacts() {
        return sockets.contacts.contacts();
    }

    @Override
    public ImmutableList<Conversation> conversations() {
        return sockets.conversations.all();
    }

    @Override
    public Duration longestDelay() {
        return sockets.longestDelay();
    }

    @Override
    public ImmutableList<Period> stallsUntil(Duration end) {
        return sockets.stalls.until(end.toNanos());
    }
}
