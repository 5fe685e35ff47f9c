package dsim.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Storage;
import dsim.check.Basis.Period;
import dsim.codec.Transport;
import dsim.live.control.Contacts;
import dsim.live.control.Conversation;
import dsim.live.control.HostControl;
import dsim.live.control.Script;
import dsim.random.Seed;
import dsim.trace.TraceSink;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A process with one live node, in virtual time. It runs the same [LiveNode] as a [LiveHost], with the same codecs,
/// but a [VirtualInternet] takes the place of the sockets and the clock.
public final class VirtualProcess implements IoDriver, HostControl<Input.Planned> {

    private final VirtualInternet internet;
    private final String ip;
    private final long startNanos;
    private final Set<Long> timers = new HashSet<>();
    private final List<Runnable> onExit = new ArrayList<>();
    private final List<NodeFailure> failures = new ArrayList<>();
    private Script script = Script.EMPTY;
    private @Nullable LiveNode node;
    private Optional<Storage<Object>> storage = Optional.empty();
    private boolean isAlive = true;
    private long wakesAtNanos;

    public VirtualProcess(VirtualInternet internet, String ip) {
        this.internet = internet;
        this.ip = ip;
        this.startNanos = internet.nanos();
    }

    /// Starts the node. It listens at its address, unless the port is 0.
    @SuppressWarnings("unchecked") // factory and transport of a node have the same message type
    public void start(
            String name,
            Address address,
            Transport<?> transport,
            ActorFactory<?, ?> actor,
            Seed seed,
            Duration clockOffset,
            TraceSink sink) {
        LiveTrace trace = new LiveTrace(ImmutableList.of(sink));
        node = new LiveNode(name, address, (Transport<Object>) transport, seed, this, trace, Optional.empty());
        node.setActorFactory((ActorFactory<Object, Object>) actor);
        node.clockOffset = clockOffset;
        internet.listen(this, node);
        step(node::start);
    }

    /// Gives the node a storage, before its start.
    @SuppressWarnings("unchecked") // the requests are messages of the node's actor
    public void use(Storage<?> disk) {
        storage = Optional.of((Storage<Object>) disk);
    }

    /// Stops the process for a time, as SIGSTOP does. Its inputs wait until then.
    public void suspend(Duration time) {
        wakesAtNanos = internet.nanos() + time.toNanos();
    }

    /// Ends the process as Ctrl-C does: the operating system closes its connections.
    public LiveSummary exit() {
        step(node()::fireFinalTimer);
        isAlive = false;
        onExit.forEach(Runnable::run);
        return new LiveSummary(LiveSummary.Reason.STOPPED, Duration.ofNanos(nanos()), ImmutableList.copyOf(failures));
    }

    String ip() {
        return ip;
    }

    boolean isAlive() {
        return isAlive;
    }

    void onExit(Runnable closing) {
        onExit.add(closing);
    }

    /// Gives the node an input, with the time since the start of the process.
    void step(LongConsumer input) {
        if (internet.nanos() < wakesAtNanos) {
            internet.at(wakesAtNanos, () -> step(input));
        } else if (isAlive) {
            input.accept(nanos());
        }
    }

    private LiveNode node() {
        return Objects.requireNonNull(node);
    }

    // ---- the node's input and output

    @Override
    public Instant clock(long at) {
        return internet.now();
    }

    @Override
    public OutboundChannel connect(LiveNode caller, Connection connection) {
        return VirtualConnection.open(internet, this, caller, connection);
    }

    @Override
    public void send(LiveNode sender, Address to, byte[] datagram) {
        internet.after(
                internet.drawLatency(),
                () -> internet.listenerAt(to)
                        .ifPresent(listener -> listener.process()
                                .step(at -> listener.node()
                                        .receiveDatagram(at, sender.address, ByteBuffer.wrap(datagram)))));
    }

    @Override
    public void sendAt(long dueNanos, LiveNode sender, Address to, byte[] datagram) {
        at(dueNanos, () -> send(sender, to, datagram));
    }

    @Override
    public Script script() {
        return script;
    }

    @Override
    public void store(LiveNode client, Object request) {
        at(
                nanos(),
                () -> storage.orElseThrow().handle(request).ifPresent(answer -> client.receiveStored(nanos(), answer)));
    }

    @Override
    public void setTimer(LiveNode owner, long number, long dueNanos) {
        timers.add(number);
        at(dueNanos, () -> {
            if (timers.remove(number)) {
                owner.fireTimer(nanos(), number);
            }
        });
    }

    @Override
    public void cancelTimer(LiveNode owner, long number) {
        timers.remove(number);
    }

    @Override
    public void failed(LiveNode failed, NodeFailure failure) {
        failures.add(failure);
    }

    // ---- the control of the host, as far as a workload needs it

    @Override
    public long nanos() {
        return internet.nanos() - startNanos;
    }

    @Override
    public void at(long nanos, Runnable task) {
        internet.at(startNanos + nanos, () -> step(_ -> task.run()));
    }

    @Override
    public void afterStarts(Runnable task) {
        at(0, task);
    }

    @Override
    public long carryOut(String name, Input.Planned step) {
        node().carryOut(nanos(), step);
        return nanos();
    }

    @Override
    public void follow(Script planned) {
        script = planned;
    }

    @Override
    public boolean isUp(String name) {
        return node().isUp();
    }

    @Override
    public boolean isCrashed(String name) {
        return node().isCrashed();
    }

    @Override
    public boolean isIdle() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Duration longestDelay() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Contacts contacts() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ImmutableList<Conversation> conversations() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ImmutableList<Period> stallsUntil(Duration end) {
        throw new UnsupportedOperationException();
    }
}
