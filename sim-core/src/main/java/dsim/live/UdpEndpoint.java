package dsim.live;

import dsim.actor.Address;
import dsim.network.DropReason;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The UDP socket of a node.
@SuppressWarnings("FutureReturnValueIgnored") // the handlers of a channel receive its errors
final class UdpEndpoint extends SimpleChannelInboundHandler<DatagramPacket> {

    private static final int CACHE_MAX = 4096;
    private static final int WAITING_MAX = 1024;
    private static final int IPV4_BYTES_MAX = 65_507;
    private static final int IPV6_BYTES_MAX = 65_527;
    private static final long LOOKUP_VALID_NANOS = TimeUnit.SECONDS.toNanos(30);

    /// The lookup of a host name, with the datagrams that wait for its result.
    private static final class Lookup {
        private @Nullable InetSocketAddress socket;
        private long untilNanos;
        private final List<byte[]> waiting = new ArrayList<>();
    }

    private final Sockets sockets;
    private final Map<InetSocketAddress, Address> senders = new HashMap<>();
    private final Map<Address, InetSocketAddress> receivers = new HashMap<>();
    private final Map<Address, Lookup> lookups = new HashMap<>();
    private @Nullable Channel channel;
    private @Nullable LiveNode node;

    UdpEndpoint(Sockets sockets) {
        this.sockets = sockets;
    }

    void setNode(LiveNode owner) {
        node = owner;
    }

    private LiveNode node() {
        return Objects.requireNonNull(node, "the endpoint has no node");
    }

    Channel channel() {
        return Objects.requireNonNull(channel, "the endpoint is not open");
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket datagram) {
        Address from = cached(senders, datagram.sender(), Resolver::address);
        sockets.step(node(), at -> {
            ByteBuffer received = datagram.content().nioBuffer();
            sockets.conversations.onDatagram(from, received, at);
            node().receiveDatagram(at, from, received);
        });
    }

    private static <K, V> V cached(Map<K, V> cache, K key, Function<K, V> create) {
        V value = cache.get(key);
        if (value == null) {
            value = create.apply(key);
            if (cache.size() >= CACHE_MAX) {
                cache.clear();
            }
            cache.put(key, value);
        }
        return value;
    }

    void send(Address to, byte[] datagram) {
        InetSocketAddress socket = receivers.get(to);
        if (socket == null) {
            socket = Resolver.literal(to).orElse(null);
        }
        if (socket != null) {
            cached(receivers, to, key -> Resolver.literal(key).orElseThrow());
            send(to, socket, datagram);
        } else {
            sendByName(to, datagram);
        }
    }

    private void sendByName(Address to, byte[] datagram) {
        sockets.names.onUsed(to);
        Lookup lookup = cached(lookups, to, _ -> new Lookup());
        InetSocketAddress socket = lookup.socket;
        if (socket != null && sockets.nanos() < lookup.untilNanos) {
            send(to, socket, datagram);
        } else if (lookup.waiting.size() >= WAITING_MAX) {
            sendFailed(to, DropReason.QUEUE_FULL);
        } else {
            lookup.waiting.add(datagram);
            if (lookup.waiting.size() == 1) {
                sockets.resolver.resolve(to, found -> onResolved(to, lookup, found));
            }
        }
    }

    private void onResolved(Address to, Lookup lookup, List<InetSocketAddress> found) {
        lookup.socket = found.isEmpty() ? null : found.getFirst();
        lookup.untilNanos = sockets.nanos() + LOOKUP_VALID_NANOS;
        List<byte[]> waiting = new ArrayList<>(lookup.waiting);
        lookup.waiting.clear();
        for (byte[] datagram : waiting) {
            if (found.isEmpty()) {
                sendFailed(to, DropReason.NO_SUCH_NODE);
            } else {
                send(to, found.getFirst(), datagram);
            }
        }
        channel().flush();
    }

    private void send(Address to, InetSocketAddress socket, byte[] datagram) {
        Channel open = channel();
        if (socket.getPort() == 0) {
            sendFailed(to, DropReason.NO_SUCH_NODE);
        } else if (!hasRoom(open)) {
            sendFailed(to, DropReason.QUEUE_FULL);
        } else {
            open.write(new DatagramPacket(Unpooled.wrappedBuffer(datagram), socket))
                    .addListener(written -> {
                        if (!written.isSuccess() && open.isOpen()) {
                            sendFailed(to, isTooLarge(datagram, socket) ? DropReason.OVERSIZE : DropReason.CUT);
                        }
                    });
            sockets.flushLater(open);
        }
    }

    private static boolean isTooLarge(byte[] datagram, InetSocketAddress to) {
        return datagram.length > (to.getAddress() instanceof Inet6Address ? IPV6_BYTES_MAX : IPV4_BYTES_MAX);
    }

    private static boolean hasRoom(Channel open) {
        if (!open.isWritable()) {
            open.flush();
        }
        return open.isWritable();
    }

    /// Notifies the node in a step of its own, since it may be in another one now.
    private void sendFailed(Address to, DropReason reason) {
        sockets.schedule(() -> sockets.step(node(), at -> node().sendFailed(at, to, reason)), 0);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // an error of an earlier datagram, such as an unreachable port; it is unknown which
    }
}
