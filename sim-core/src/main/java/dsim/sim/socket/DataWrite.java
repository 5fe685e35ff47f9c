package dsim.sim.socket;

import dsim.actor.ByteString;
import dsim.network.DropReason;
import dsim.sim.tcp.Write;
import java.util.Optional;

/// A write on a socket, and the pieces in which the peer gets it. Many programs rely on what loopback does: a write of
/// up to 64 KiB comes in one piece, unless the receive buffer is too small or the line too slow. A larger one comes as
/// it arrives.
final class DataWrite extends Write {

    private static final int WHOLE_BYTES_MAX = 64 << 10;

    /// A piece collects the segments of this time, since each piece costs a step of the receiving process.
    private static final long PIECE_NANOS = 10_000_000;

    /// How long the first bytes of a smaller write wait for the others, so that a read does not time out while data
    /// arrives.
    private static final long HELD_NANOS = 100_000_000;

    private final Packet packet;
    private final Kernel kernel;
    private final TcpEndpoint sender;
    private byte[] content = {};
    private int arrived;
    private int handedOver;
    private boolean isCollecting;

    /// To be created within [Kernel#send].
    DataWrite(Packet packet, Kernel kernel, TcpEndpoint sender) {
        super(packet.id(), packet.bytes().size(), kernel.postponeFaults());
        this.packet = packet;
        this.kernel = kernel;
        this.sender = sender;
    }

    @Override
    protected void onPart(int arrivedBytes) {
        arrived = arrivedBytes;
        boolean isLarge = packet.bytes().size() > WHOLE_BYTES_MAX;
        if (arrived - handedOver >= sender.receiveBufferOfPeer() / 2) {
            handOver(Optional.empty());
        } else if ((isLarge || sender.peerReadsParts()) && !isCollecting) {
            isCollecting = true;
            kernel.schedule(
                    kernel.now() + (isLarge ? PIECE_NANOS : HELD_NANOS),
                    packet.to(),
                    packet.id() + arrived,
                    this::onCollected);
        }
    }

    private void onCollected() {
        isCollecting = false;
        if (arrived > handedOver) {
            handOver(Optional.empty());
        }
    }

    @Override
    protected void onArrival() {
        arrived = packet.bytes().size();
        handOver(Optional.of(packet));
    }

    private void handOver(Optional<Packet> completed) {
        ByteString piece = arrived - handedOver == packet.bytes().size() ? packet.bytes() : nextPiece();
        handedOver = arrived;
        sender.arrive(receiver -> receiver.onData(piece, completed));
    }

    private ByteString nextPiece() {
        if (content.length == 0) {
            content = packet.bytes().toByteArray();
        }
        return ByteString.of(content, handedOver, arrived - handedOver);
    }

    @Override
    protected void onLost(boolean hasTimedOut) {
        kernel.drop(packet, DropReason.CLOSED);
    }
}
