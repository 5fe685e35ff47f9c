package dsim.node.net;

import static java.util.Objects.requireNonNull;

import dsim.node.Behaviour;
import dsim.node.Channel;
import dsim.node.Edition;
import dsim.node.NativeBytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** A socket for datagrams. */
final class UdpSocket extends Endpoint {

    private static final int DATAGRAM_MAX = 65_507;

    /** A datagram that has arrived. */
    record Datagram(ByteBuffer bytes, InetSocketAddress from) {}

    final Set<InetAddress> groups = new HashSet<>();

    /** The address of the interface for multicast. */
    int multicastInterface;

    private final Deque<Datagram> received = new ArrayDeque<>();
    private boolean isRefused;

    @Override
    String kind() {
        return "DATAGRAM";
    }

    @Override
    void on(String[] event) {
        if (event[0].equals("unreachable")) {
            isRefused = remote != null;
        } else {
            InetSocketAddress from = address(event[2], event[3]);
            if (takes(from, Names.parse(event[4]))) {
                received.add(new Datagram(ByteBuffer.wrap(Channel.decode(event[5])), from));
            } else {
                release(event[5].length() / 2);
            }
        }
    }

    /** Makes room in the receive buffer. */
    private void release(int datagramBytes) {
        if (Edition.has(Behaviour.LINUX_RECEIVE_BUFFERS)) {
            Channel.send("consumed", number, datagramBytes);
        }
    }

    /** All nodes share {@code localhost}, so the peer may answer from another address of that machine. */
    private boolean takes(InetSocketAddress from, InetAddress to) {
        if (remote == null) {
            return !to.isMulticastAddress() || groups.contains(to);
        }
        InetAddress peer = remote.getAddress();
        return remote.getPort() == from.getPort()
                && (peer.equals(from.getAddress())
                        || peer.equals(Names.own())
                        || from.getAddress().isLoopbackAddress());
    }

    @Override
    boolean isReadable() {
        return !received.isEmpty() || isRefused;
    }

    @Override
    boolean isWritable() {
        return true;
    }

    @Override
    int available() {
        return received.isEmpty() ? 0 : received.element().bytes().remaining();
    }

    /** The next datagram of a socket that is readable. */
    Datagram take() throws PortUnreachableException {
        throwIfRefused();
        release(available());
        return received.remove();
    }

    private void throwIfRefused() throws PortUnreachableException {
        if (isRefused) {
            isRefused = false;
            throw new PortUnreachableException();
        }
    }

    @Override
    int read(long address, int length) throws IOException {
        int status = await(this::isReadable);
        return status != 0 ? status : NativeBytes.write(take().bytes(), address, length);
    }

    @Override
    int write(byte[] bytes) throws IOException {
        return send(bytes, requireNonNull(remote));
    }

    int send(byte[] bytes, InetSocketAddress to) throws IOException {
        throwIfRefused();
        if (bytes.length > DATAGRAM_MAX) {
            throw new SocketException("Message too long");
        } else if (to.getAddress().equals(Names.address(-1)) && !isOn(StandardSocketOptions.SO_BROADCAST)) {
            throw new SocketException("Permission denied");
        }
        bindToSend();
        Channel.send("datagram", number, to.getAddress().getHostAddress(), to.getPort(), Channel.encode(bytes));
        return bytes.length;
    }
}
