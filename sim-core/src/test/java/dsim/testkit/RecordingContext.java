package dsim.testkit;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.HostContext;
import dsim.actor.Observation;
import dsim.codec.Schema;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A context for testing an actor alone. It records the effects of the actor as values, in order. Timers fire and
 * messages arrive only if the test calls the handlers. Calls without effect, such as cancelling a timer that is not
 * set, are not recorded.
 *
 * <pre>{@code var context = new RecordingContext<BullyMessage, Wait>(P3); var node = new BullyElection(ID3, config,
 * context);
 *
 * node.onMessage(P1, new Election());
 *
 * assertEquals(List.of(new Sent(P1, new Alive()), ...), context.take()); }</pre>
 */
public final class RecordingContext<M, T> implements HostContext<M, T> {

    /** An effect of the actor. */
    public sealed interface Effect {

        /** A message was sent. */
        record Sent(Address to, Object message) implements Effect {}

        /** A connection was closed. */
        record Closed(Address peer) implements Effect {}

        /** A timer was set. */
        record TimerSet(Object timer, Duration delay) implements Effect {}

        /** A timer was cancelled. */
        record TimerCancelled(Object timer) implements Effect {}

        /** The clock was adjusted. */
        record ClockAdjusted(Duration by) implements Effect {}

        /** A state was persisted. */
        record Persisted(Object state) implements Effect {}

        /** An observation was emitted. */
        record Noted(Observation fact) implements Effect {}
    }

    private static final Seed SEED = Seed.of(1);

    private final Address self;
    private final Optional<Object> recovered;
    private final List<Effect> effects = new ArrayList<>();
    private final Map<T, Duration> due = new LinkedHashMap<>();
    private final Map<String, Rng> streams = new LinkedHashMap<>();
    private Optional<Object> persisted;
    private Duration uptime = Duration.ZERO;
    private Instant now = Instant.EPOCH;
    private boolean hasOtherProcesses;
    private long processBase;

    /** A node at its first start, with its clock at the epoch. */
    public RecordingContext(Address self) {
        this(self, Optional.empty());
    }

    private RecordingContext(Address self, Optional<Object> recovered) {
        this.self = self;
        this.recovered = recovered;
        this.persisted = recovered;
    }

    /** The context after a crash and restart. It has the persisted state and nothing else. */
    public RecordingContext<M, T> afterCrash() {
        return new RecordingContext<>(self, persisted);
    }

    /** The effects since the last call, in order. */
    public ImmutableList<Effect> take() {
        ImmutableList<Effect> taken = ImmutableList.copyOf(effects);
        effects.clear();
        return taken;
    }

    /** The effects of one type since the last call, in order. Other effects are discarded. */
    public <E extends Effect> ImmutableList<E> take(Class<E> kind) {
        return take().stream().filter(kind::isInstance).map(kind::cast).collect(ImmutableList.toImmutableList());
    }

    /** The timers that are set, with the remaining time, in the order in which they were first set. */
    public ImmutableMap<T, Duration> timers() {
        ImmutableMap.Builder<T, Duration> left = ImmutableMap.builder();
        due.forEach((timer, at) -> left.put(timer, at.minus(uptime)));
        return left.buildOrThrow();
    }

    /**
     * Advances both clocks until a timer is due, removes it, and returns it, so that the test can call the handler.
     *
     * @throws IllegalStateException if it is not set
     */
    public T runOut(T timer) {
        Duration at = due.remove(timer);
        if (at == null) {
            throw new IllegalStateException("not set: " + timer + "; set are " + due.keySet());
        }
        passTime(at.minus(uptime));
        return timer;
    }

    /** Advances both clocks. Fires no timers. */
    public void passTime(Duration time) {
        uptime = uptime.plus(time);
        now = now.plus(time);
    }

    /** Adjusts the clock of the node. */
    public void setNow(Instant now) {
        this.now = now;
    }

    /** Puts the node into a live group whose other nodes run in other processes. */
    public void addOtherProcesses() {
        hasOtherProcesses = true;
    }

    @Override
    public boolean hasOtherProcesses() {
        return hasOtherProcesses;
    }

    /** Sets the number that tells this process from the node's earlier processes. Internal: may change in any release. */
    public void setProcessBase(long processBase) {
        this.processBase = processBase;
    }

    /** Internal: may change in any release. */
    @Override
    public long processBase() {
        return processBase;
    }

    @Override
    public Address self() {
        return self;
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public Duration uptime() {
        return uptime;
    }

    @Override
    public Rng random(String purpose) {
        return streams.computeIfAbsent(
                purpose,
                name -> new Rng(StreamKey.of(SEED, "node").with(self.key()).with(name)));
    }

    @Override
    public void send(Address to, M message) {
        Schema.of(message.getClass());
        effects.add(new Effect.Sent(to, message));
    }

    @Override
    public void close(Address peer) {
        effects.add(new Effect.Closed(peer));
    }

    @Override
    public void setTimer(T timer, Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("a timer runs out later, not " + delay + " ago: " + timer);
        }
        due.put(timer, uptime.plus(delay));
        effects.add(new Effect.TimerSet(timer, delay));
    }

    @Override
    public void cancelTimer(T timer) {
        if (due.remove(timer) != null) {
            effects.add(new Effect.TimerCancelled(timer));
        }
    }

    @Override
    public void adjustClock(Duration by) {
        now = now.plus(by);
        effects.add(new Effect.ClockAdjusted(by));
    }

    @Override
    public void persist(Object state) {
        Schema.of(state.getClass());
        persisted = Optional.of(state);
        effects.add(new Effect.Persisted(state));
    }

    @Override
    public Optional<Object> restoredState() {
        return recovered;
    }

    @Override
    public void emit(Observation fact) {
        effects.add(new Effect.Noted(fact));
    }
}
