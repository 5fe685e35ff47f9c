package dsim.node.net;

import dsim.node.Behaviour;
import dsim.node.Edition;
import dsim.node.Reports;
import java.net.SocketOption;

/** Names the socket options that a program sets and that dsim does not simulate. */
final class SocketOptions {

    private SocketOptions() {}

    static void onSet(SocketOption<?> option, Object value) {
        if (Edition.has(Behaviour.SOCKET_OPTION_WARNINGS) && !isSilent(option.name(), value)) {
            Reports.warn(option.name(), "the socket option " + option.name() + " is not simulated");
            Reports.ignored("the socket option " + option.name());
        }
    }

    /** Whether the setting is simulated, is the default, or has no effect on a correct program. */
    private static boolean isSilent(String name, Object value) {
        return switch (name) {
            case "SO_BROADCAST", "SO_RCVBUF", "SO_REUSEADDR", "SO_REUSEPORT", "SO_SNDBUF" -> true;
            case "SO_KEEPALIVE", "SO_OOBINLINE", "TCP_NODELAY", "TCP_QUICKACK", "IP_MULTICAST_TTL", "IP_TOS" -> true;
            case "TCP_KEEPIDLE", "TCP_KEEPINTERVAL", "TCP_KEEPCOUNT" -> Edition.has(Behaviour.TCP_KEEP_ALIVE);
            case "SO_LINGER" -> (Integer) value <= 0;
            case "IP_MULTICAST_LOOP" -> value.equals(true);
            default -> value.equals(false);
        };
    }
}
