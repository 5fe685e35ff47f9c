package dsim.node.net;

import dsim.node.Behaviour;
import dsim.node.Channel;
import dsim.node.Edition;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state that Linux keeps for any socket: addresses and options. dsim's events change it. */
public abstract class Endpoint extends Descriptor {

    /** The bound endpoints, by the numbers under which dsim knows them. */
    private static final Map<Integer, Endpoint> BOUND = new TreeMap<>();

    private static int lastNumber;

    final Map<SocketOption<?>, Object> options = new HashMap<>();

    /** 0 until it is bound. */
    int number;

    InetSocketAddress local = new InetSocketAddress(Names.address(0), 0);

    @Nullable
    InetSocketAddress remote;

    Endpoint() {}

    /** The name of the endpoint's {@code Transport.Kind}. */
    abstract String kind();

    abstract int available();

    /** Reads into memory, and returns the number of bytes or a status. */
    abstract int read(long address, int length) throws IOException;

    /** Returns the number of bytes that were taken, or a status. */
    abstract int write(byte[] bytes) throws IOException;

    /** Applies an event of dsim: its name, the number of this socket, and further words. */
    abstract void on(String[] event);

    public static void onEvent(String[] event) {
        Endpoint target = BOUND.get(Integer.valueOf(event[1]));
        if (target != null) {
            target.on(event);
        }
    }

    /** The connections that the end of the process would reset. */
    public static List<Integer> withUnreadData() {
        List<Integer> numbers = new ArrayList<>();
        for (Endpoint each : BOUND.values()) {
            if (each.resetsAtClose()) {
                numbers.add(each.number);
            }
        }
        return numbers;
    }

    /** The other end of an open connection, if this process has it. */
    final @Nullable Endpoint otherEnd() {
        for (Endpoint each : BOUND.values()) {
            if (remote != null
                    && BOUND.containsKey(number)
                    && each.local.getPort() == remote.getPort()
                    && new InetSocketAddress(source(), local.getPort()).equals(each.remote)) {
                return each;
            }
        }
        return null;
    }

    boolean resetsAtClose() {
        return false;
    }

    final void register(int known) {
        number = known;
        BOUND.put(known, this);
    }

    final void bind(InetAddress ip, int port) throws BindException {
        bind(
                ip,
                port,
                isOn(StandardSocketOptions.SO_REUSEPORT)
                        ? "PORT"
                        : isOn(StandardSocketOptions.SO_REUSEADDR) ? "ADDRESS" : "NONE");
    }

    /** Takes any port, unless the socket has one. */
    final void bindToSend() throws BindException {
        if (number == 0) {
            bind(local.getAddress(), 0, "IMPLICIT");
        }
    }

    private void bind(InetAddress ip, int port, String reuse) throws BindException {
        String reply = Channel.ask("bind", ++lastNumber, kind(), ip.getHostAddress(), port, reuse, "IPV4");
        if (reply.equals("EADDRINUSE")) {
            throw new BindException("Address already in use");
        } else if (reply.equals("EADDRNOTAVAIL")) {
            Names.warnUnknown(ip.getHostAddress());
            throw new BindException("Cannot assign requested address");
        }
        local = new InetSocketAddress(Names.parse(ip.getHostAddress()), Integer.parseInt(reply));
        register(lastNumber);
        onBuffersChanged();
        onKeepAliveChanged();
    }

    /** Called when the socket has been bound, or an option has changed. */
    final void onBuffersChanged() {
        Object send = options.getOrDefault(StandardSocketOptions.SO_SNDBUF, 0);
        Object receive = options.getOrDefault(StandardSocketOptions.SO_RCVBUF, 0);
        if (number != 0
                && !(send.equals(0) && receive.equals(0))
                && (Edition.has(Behaviour.LINUX_RECEIVE_BUFFERS) || this instanceof TcpSocket)) {
            Channel.send("buffers", number, send, receive);
        }
    }

    /** Tells dsim the options of keep-alive, if the socket is bound and the program has turned it on or off. */
    final void onKeepAliveChanged() {
        if (Edition.has(Behaviour.TCP_KEEP_ALIVE)
                && number != 0
                && !option("SO_KEEPALIVE").equals(0)) {
            Channel.send(
                    "keepalive",
                    number,
                    isOn(StandardSocketOptions.SO_KEEPALIVE) ? 1 : 0,
                    option("TCP_KEEPIDLE"),
                    option("TCP_KEEPINTERVAL"),
                    option("TCP_KEEPCOUNT"));
        }
    }

    /** The value of an option, or 0 if it is not set. It goes by name, because the module {@code jdk.net} is not visible here. */
    private Object option(String name) {
        for (Map.Entry<SocketOption<?>, Object> each : options.entrySet()) {
            if (each.getKey().name().equals(name)) {
                return each.getValue();
            }
        }
        return 0;
    }

    final boolean isOn(SocketOption<Boolean> option) {
        return options.getOrDefault(option, false).equals(true);
    }

    /** The local address as a peer sees it. */
    final InetAddress source() {
        if (remote == null || !local.getAddress().isAnyLocalAddress()) {
            return local.getAddress();
        }
        return remote.getAddress().isLoopbackAddress() ? Names.address(Names.LOOPBACK) : Names.own();
    }

    void close() {
        if (BOUND.remove(number) != null) {
            Channel.send("close", number, resetsAtClose() ? 1 : 0);
        }
    }

    static InetSocketAddress address(String ip, String port) {
        return new InetSocketAddress(Names.parse(ip), Integer.parseInt(port));
    }
}
