package dsim.scenarios.cli.console;

import com.google.common.collect.ImmutableList;
import com.google.common.net.InetAddresses;
import dsim.actor.Address;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Addresses on the command line.
public final class Endpoint {

    public static final String LOOPBACK = "127.0.0.1";

    private static final Pattern PORT = Pattern.compile("[0-9]{1,9}");

    private Endpoint() {}

    /// Checks the address of a remote endpoint.
    ///
    /// @param where the option or file with the address
    /// @throws UsageException if it is not `HOST:PORT`
    public static void check(String where, String text) {
        try {
            if (Address.parse(text).port() == 0) {
                throw new UsageException(where + ": port 0 is not a valid destination");
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(where + ": " + e.getMessage() + ", such as " + LOOPBACK + ":50001");
        }
    }

    /// Whether an address is `0.0.0.0` or `::`.
    public static boolean isEveryInterface(Address address) {
        return InetAddresses.isInetAddress(address.host())
                && InetAddresses.forString(address.host()).isAnyLocalAddress();
    }

    /// As a destination, `0.0.0.0` means this machine over IPv4, and `::` over IPv6. Users copy both from servers'
    /// output.
    public static Address destination(Address address) {
        if (!isEveryInterface(address)) {
            return address;
        }
        return Address.of(address.host().contains(":") ? "::1" : LOOPBACK, address.port());
    }

    /// An address with the first IP address of its host, or as it is given if the host is unknown.
    public static Address withIp(Address address) {
        return InetAddresses.isInetAddress(address.host())
                ? address
                : ips(address).stream().findFirst().orElse(address);
    }

    /// A listen address: `PORT` on the loopback interface, or `HOST:PORT`.
    ///
    /// @param option the name of the option, for error messages
    /// @throws UsageException if it is neither
    public static Address toListen(String option, String text) {
        try {
            return Address.parse(PORT.matcher(text).matches() ? LOOPBACK + ":" + text : text);
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    option + " " + text + ": " + e.getMessage() + ", such as 50001 or " + LOOPBACK + ":50001");
        }
    }

    /// The local address from which packets to a peer are sent, and at which it can answer; empty if there is no route.
    public static Optional<String> ownHostTowards(Address peer) {
        for (Address ip : ips(destination(peer))) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress(ip.host(), ip.port()));
                return Optional.of(InetAddresses.toAddrString(socket.getLocalAddress()));
            } catch (IOException | UncheckedIOException _) {
                // the next address may have a route
            }
        }
        return Optional.empty();
    }

    /// Why there is no [#ownHostTowards] a peer, as a sentence without a full stop.
    public static String noRoute(Address peer) {
        return "no route to " + peer + (ips(peer).isEmpty() ? ": unknown host" : ": the network is unreachable");
    }

    static ImmutableList<Address> ips(Address peer) {
        try {
            return Stream.of(InetAddress.getAllByName(peer.host()))
                    .map(host -> Address.of(InetAddresses.toAddrString(host), peer.port()))
                    .collect(ImmutableList.toImmutableList());
        } catch (UnknownHostException _) {
            return ImmutableList.of();
        }
    }
}
