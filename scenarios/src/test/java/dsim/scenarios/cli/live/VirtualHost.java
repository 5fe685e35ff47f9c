package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.check.Basis.Period;
import dsim.live.control.Contacts;
import dsim.live.control.Conversation;
import dsim.live.control.HostControl;
import dsim.live.control.Script;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;

/// A host whose clock and connections a test sets.
final class VirtualHost implements HostControl<Object> {
    private record Task(long nanos, Runnable action) {}

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::nanos));
    private long now;
    Contacts contacts = new Contacts(ImmutableSet.of(), ImmutableMap.of(), ImmutableMap.of(), false);
    ImmutableList<Conversation> conversations = ImmutableList.of();

    void pass(int seconds) {
        advanceTo(now + Duration.ofSeconds(seconds).toNanos());
    }

    void advanceTo(long nanos) {
        while (tasks.element().nanos() <= nanos) {
            now = tasks.element().nanos();
            tasks.remove().action().run();
        }
        now = nanos;
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public void at(long nanos, Runnable task) {
        tasks.add(new Task(nanos, task));
    }

    @Override
    public Contacts contacts() {
        return contacts;
    }

    @Override
    public ImmutableList<Conversation> conversations() {
        return conversations;
    }

    @Override
    public long carryOut(String node, Object step) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void follow(Script script) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean isUp(String node) {
        return true;
    }

    @Override
    public boolean isCrashed(String node) {
        return false;
    }

    @Override
    public boolean isIdle() {
        return false;
    }

    @Override
    public ImmutableList<Period> stallsUntil(Duration end) {
        return ImmutableList.of();
    }

    @Override
    public Duration longestDelay() {
        return Duration.ZERO;
    }

    @Override
    public void afterStarts(Runnable task) {
        at(0, task);
    }
}
