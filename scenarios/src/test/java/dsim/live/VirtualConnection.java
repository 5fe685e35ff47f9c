package dsim.live;

import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One end of a TCP connection in a [VirtualInternet]. All segments of a connection take the same time, so they keep
/// their order.
final class VirtualConnection implements OutboundChannel {

    private final VirtualInternet internet;
    private final VirtualProcess process;
    private final LiveNode node;
    private final Duration latency;
    private @Nullable Connection connection;

    /// The other end; null until the connection is accepted, and for ever if it is refused.
    private @Nullable VirtualConnection other;

    private boolean isOver;

    private VirtualConnection(VirtualInternet internet, VirtualProcess process, LiveNode node, Duration latency) {
        this.internet = internet;
        this.process = process;
        this.node = node;
        this.latency = latency;
        process.onExit(this::finish);
    }

    /// Connects to the socket that a node's connection names.
    static VirtualConnection open(
            VirtualInternet internet, VirtualProcess process, LiveNode node, Connection connection) {
        VirtualConnection caller = new VirtualConnection(internet, process, node, internet.drawLatency());
        caller.connection = connection;
        internet.after(
                caller.latency,
                () -> internet.listenerAt(connection.socket).ifPresentOrElse(caller::onAccepted, caller::onRefused));
        return caller;
    }

    private void onAccepted(VirtualInternet.Listener listener) {
        VirtualConnection callee = new VirtualConnection(internet, listener.process(), listener.node(), latency);
        other = callee;
        callee.other = this;
        Address source = Address.of(process.ip(), internet.ephemeralPort());
        internet.after(
                latency,
                () -> connection().openTimer.ifPresent(timer -> process.step(at -> node.fireTimer(at, timer))));
        callee.process.step(at -> callee.connection = callee.node.accept(at, source, callee));
    }

    private void onRefused() {
        internet.after(latency, () -> onEnd(DisconnectReason.REFUSED));
    }

    @Override
    public void write(byte[] bytes) {
        transmit(receiver -> receiver.onBytes(bytes));
    }

    @Override
    public void finish() {
        transmit(receiver -> receiver.onEnd(DisconnectReason.CLOSED));
    }

    @Override
    public void reset() {
        isOver = true;
        transmit(receiver -> receiver.onEnd(DisconnectReason.RESET));
    }

    private void transmit(Consumer<VirtualConnection> arrival) {
        internet.after(latency, () -> Optional.ofNullable(other).ifPresent(arrival));
    }

    private void onBytes(byte[] bytes) {
        if (!process.isAlive()) {
            reset();
        } else if (!isOver) {
            process.step(at -> node.receive(at, connection(), ByteBuffer.wrap(bytes)));
        }
    }

    private void onEnd(DisconnectReason reason) {
        if (!isOver) {
            isOver = reason != DisconnectReason.CLOSED;
            process.step(at -> node.end(at, connection(), reason, Optional.empty()));
        }
    }

    private Connection connection() {
        return Objects.requireNonNull(connection);
    }
}
