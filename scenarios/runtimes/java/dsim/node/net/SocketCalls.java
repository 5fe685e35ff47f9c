package dsim.node.net;

import static dsim.node.Hook.Place.BODY;
import static java.util.Objects.requireNonNull;

import dsim.node.Behaviour;
import dsim.node.Edition;
import dsim.node.Hook;
import dsim.node.PrivateField;
import dsim.node.Reports;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The system calls by which the JDK opens, connects and closes sockets. */
public final class SocketCalls {

    private static final String NET = "sun/nio/ch/Net.";
    private static final int SHUT_RD = 0;
    private static final int SHUT_WR = 1;

    /** The size of the buffer that Java reports on Linux. */
    private static final int RECEIVE_BUFFER_BYTES = 65_536;

    private static final int SEND_BUFFER_BYTES = 8192;
    private static final int DATAGRAM_BUFFER_BYTES = 106_496;

    private SocketCalls() {}

    @Hook(at = BODY, of = NET + "socket0")
    public static int socket(boolean prefersIpv6, boolean isStream, boolean reusesAddress) throws IOException {
        Endpoint socket = isStream ? new TcpSocket() : new UdpSocket();
        socket.options.put(StandardSocketOptions.SO_REUSEADDR, reusesAddress);
        return socket.open();
    }

    @Hook(at = BODY, of = NET + "bind0")
    public static void bind(FileDescriptor socket, boolean prefersIpv6, boolean isExclusive, InetAddress ip, int port)
            throws IOException {
        Descriptor.of(socket, Endpoint.class).bind(requireIpv4(ip), port);
    }

    private static InetAddress requireIpv4(InetAddress ip) {
        if (ip.getAddress().length != Integer.BYTES) {
            throw Reports.unsupported("the IPv6 address " + ip.getHostAddress());
        }
        return ip;
    }

    @Hook(at = BODY, of = NET + "listen")
    public static void listen(FileDescriptor socket) throws IOException {
        Descriptor.of(socket, TcpSocket.class).listen();
    }

    @Hook(at = BODY, of = NET + "accept")
    public static int accept(FileDescriptor socket, FileDescriptor accepted, InetSocketAddress[] remote)
            throws IOException {
        TcpSocket listener = Descriptor.of(socket, TcpSocket.class);
        int status = listener.await(listener::isReadable);
        if (status != 0) {
            return status;
        }
        Descriptor.requireRoom(); // otherwise the connection stays in the queue
        TcpSocket connection = listener.takeAccepted();
        PrivateField.DESCRIPTOR_NUMBER.setInt(accepted, connection.open());
        remote[0] = requireNonNull(connection.remote);
        return 1;
    }

    @Hook(at = BODY, of = NET + "connect0")
    public static int connect(boolean prefersIpv6, FileDescriptor socket, InetAddress ip, int port) throws IOException {
        Endpoint endpoint = Descriptor.of(socket, Endpoint.class);
        InetSocketAddress to = new InetSocketAddress(requireIpv4(ip), port);
        if (!(endpoint instanceof TcpSocket connection)) {
            endpoint.bindToSend();
            endpoint.remote = to;
            return 1;
        }
        connection.beginConnect(to);
        int status = connection.await(connection::isWritable);
        return status == 0 && connection.finishConnect() ? 1 : status;
    }

    @Hook(at = BODY, of = NET + "pollConnect")
    public static boolean pollConnect(FileDescriptor socket, long timeoutMillis) throws IOException {
        TcpSocket connection = Descriptor.of(socket, TcpSocket.class);
        Polling.await(() -> connection.isClosing || connection.isWritable(), timeoutMillis);
        return connection.finishConnect();
    }

    @Hook(at = BODY, of = "sun/nio/ch/DatagramChannelImpl.disconnect0")
    public static void disconnect(FileDescriptor socket) throws IOException {
        Descriptor.of(socket, UdpSocket.class).remote = null;
    }

    @Hook(at = BODY, of = NET + "localPort")
    public static int localPort(FileDescriptor socket) throws IOException {
        return Descriptor.of(socket, Endpoint.class).local.getPort();
    }

    @Hook(at = BODY, of = NET + "localInetAddress")
    public static InetAddress localAddress(FileDescriptor socket) throws IOException {
        return Descriptor.of(socket, Endpoint.class).source();
    }

    @Hook(at = BODY, of = NET + "remoteAddress")
    public static @Nullable InetSocketAddress remoteAddress(FileDescriptor socket) throws IOException {
        return Descriptor.of(socket, Endpoint.class).remote;
    }

    @Hook(at = BODY, of = "sun/nio/ch/IOUtil.configureBlocking")
    public static void configureBlocking(FileDescriptor socket, boolean isBlocking) throws IOException {
        Descriptor.of(socket, Descriptor.class).isBlocking = isBlocking;
    }

    @Hook(at = BODY, of = NET + "setSocketOption")
    public static void setOption(
            FileDescriptor socket, ProtocolFamily family, SocketOption<?> option, @Nullable Object value)
            throws IOException {
        @SuppressWarnings("ReferenceEquality") // the standard options are singletons
        boolean isSize = option == StandardSocketOptions.SO_SNDBUF || option == StandardSocketOptions.SO_RCVBUF;
        if (value == null || (isSize && (Integer) value < 0)) {
            throw new IllegalArgumentException(
                    value == null ? "Invalid option value" : "Invalid send/receive buffer size");
        }
        Endpoint endpoint = Descriptor.of(socket, Endpoint.class);
        endpoint.options.put(option, value);
        SocketOptions.onSet(option, value);
        if (isSize) {
            endpoint.onBuffersChanged();
        } else if (option.name().contains("_KEEP")) {
            endpoint.onKeepAliveChanged();
        }
    }

    @Hook(at = BODY, of = NET + "getSocketOption")
    public static Object option(FileDescriptor socket, ProtocolFamily family, SocketOption<?> option)
            throws IOException {
        Endpoint endpoint = Descriptor.of(socket, Endpoint.class);
        boolean isStream = endpoint instanceof TcpSocket;
        Object byDefault = switch (option.name()) {
            case "SO_RCVBUF" -> isStream ? RECEIVE_BUFFER_BYTES : DATAGRAM_BUFFER_BYTES;
            case "SO_SNDBUF" -> isStream ? SEND_BUFFER_BYTES : DATAGRAM_BUFFER_BYTES;
            case "SO_LINGER" -> -1;
            case "TCP_KEEPIDLE" -> Edition.has(Behaviour.TCP_KEEP_ALIVE) ? 7200 : 0;
            case "TCP_KEEPINTERVAL" -> Edition.has(Behaviour.TCP_KEEP_ALIVE) ? 75 : 0;
            case "TCP_KEEPCOUNT" -> Edition.has(Behaviour.TCP_KEEP_ALIVE) ? 9 : 0;
            case "IP_MULTICAST_TTL" -> 1;
            case "IP_MULTICAST_LOOP" -> true;
            default -> option.type() == Boolean.class ? false : 0;
        };
        return endpoint.options.getOrDefault(option, byDefault);
    }

    @Hook(at = BODY, of = NET + "joinOrDrop4")
    public static int joinOrDrop(boolean joins, FileDescriptor socket, int group, int via, int source)
            throws IOException {
        if (source != 0) {
            throw Reports.unsupported("multicast from one source");
        }
        Set<InetAddress> groups = Descriptor.of(socket, UdpSocket.class).groups;
        if (joins) {
            groups.add(Names.address(group));
        } else {
            groups.remove(Names.address(group));
        }
        return 0;
    }

    @Hook(at = BODY, of = NET + "setInterface4")
    public static void setMulticastInterface(FileDescriptor socket, int address) throws IOException {
        Descriptor.of(socket, UdpSocket.class).multicastInterface = address;
    }

    @Hook(at = BODY, of = NET + "getInterface4")
    public static int multicastInterface(FileDescriptor socket) throws IOException {
        return Descriptor.of(socket, UdpSocket.class).multicastInterface;
    }

    @Hook(at = BODY, of = NET + "shutdown")
    public static void shutdown(FileDescriptor socket, int how) throws IOException {
        TcpSocket connection = Descriptor.of(socket, TcpSocket.class);
        if (how != SHUT_WR) {
            connection.shutdownInput();
        }
        if (how != SHUT_RD) {
            connection.shutdownOutput();
        }
    }

    @Hook(at = BODY, of = "sun/nio/ch/UnixDispatcher.implPreClose")
    public static void beginClose(FileDescriptor socket) throws IOException {
        Descriptor.of(socket, Descriptor.class).isClosing = true;
    }

    @Hook(at = BODY, of = "sun/nio/ch/UnixDispatcher.close")
    public static void close(FileDescriptor socket) {
        if (Descriptor.remove(PrivateField.DESCRIPTOR_NUMBER.getInt(socket)) instanceof Endpoint endpoint) {
            endpoint.close();
        }
    }
}
