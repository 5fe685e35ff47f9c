package dsim.live;

import dsim.codec.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SocketChannel;
import java.util.HashMap;
import java.util.Map;

/// Holds the ports of nodes that have not started, with sockets that neither accept nor read, so that no other socket
/// gets them.
final class ReservedPorts {

    private final Map<LiveNode, NetworkChannel> sockets = new HashMap<>();

    void add(LiveNode node) {
        boolean isStream = node.transport.kind() == Transport.Kind.STREAM;
        try {
            NetworkChannel socket = isStream ? SocketChannel.open() : DatagramChannel.open();
            sockets.put(node, socket);
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, isStream)
                    .bind(new InetSocketAddress(node.address.host(), node.address.port()));
        } catch (IOException _) {
            release(node); // if the port is still taken at the node's start, that start reports it
        }
    }

    void release(LiveNode node) {
        NetworkChannel socket = sockets.remove(node);
        if (socket != null) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
