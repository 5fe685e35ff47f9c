package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import dsim.actor.Address;
import dsim.scenarios.cli.console.UsageException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Addresses on the command line. */
public final class Endpoint {

    public static final String LOOPBACK = "127.0.0.1";
    private static final Pattern PORT = Pattern.compile("[0-9]{1,9}");

    private Endpoint() {}

    /**
     * Checks the address of a remote endpoint.
     *
     * @param where the option or file with the address
     * @throws UsageException if it is not {@code HOST:PORT}
     */
    static void check(String where, String text) {
        try {
            if (Address.parse(text).port() == 0) {
                throw new UsageException(where + ": port 0 is not a valid destination");
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(where + ": " + e.getMessage() + ", such as " + LOOPBACK + ":50001");
        }
    }

    /**
     * Checks an address that nodes compare with the sender of a message.
     *
     * @throws UsageException if it is a host name, or has several addresses
     */
    public static void requireIp(Address address) {
        if (!InetAddresses.isInetAddress(address.host())
                || InetAddresses.forString(address.host()).isAnyLocalAddress()) {
            throw new UsageException(address + ": use the IP address of one interface, such as " + LOOPBACK);
        }
    }

    /**
     * A listen address: {@code PORT} on the loopback interface, or {@code HOST:PORT}.
     *
     * @param option the name of the option, for error messages
     * @throws UsageException if it is neither
     */
    public static Address toListen(String option, String text) {
        try {
            return Address.parse(PORT.matcher(text).matches() ? LOOPBACK + ":" + text : text);
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    option + " " + text + ": " + e.getMessage() + ", such as 50001 or " + LOOPBACK + ":50001");
        }
    }

    /**
     * The local address from which packets to a peer are sent, and at which it can answer.
     *
     * @throws UsageException if there is no route to the peer
     */
    public static String ownHostTowards(Address peer) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(peer.host(), peer.port()));
            return socket.getLocalAddress().getHostAddress();
        } catch (IOException | RuntimeException e) {
            throw new UsageException("no route to " + peer + ": " + e.getMessage());
        }
    }

    /** The IP addresses of a name that has several; else the peer as it is given. */
    public static ImmutableList<Address> everyAddress(Address peer) {
        try {
            InetAddress[] hosts = InetAddress.getAllByName(peer.host());
            return hosts.length == 1
                    ? ImmutableList.of(peer)
                    : Stream.of(hosts)
                            .map(host -> Address.of(InetAddresses.toAddrString(host), peer.port()))
                            .collect(ImmutableList.toImmutableList());
        } catch (UnknownHostException e) {
            return ImmutableList.of(peer); // the run reports it
        }
    }
}
