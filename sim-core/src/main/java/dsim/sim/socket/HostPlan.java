package dsim.sim.socket;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;

/// How programs reach a node, besides by its name.
///
/// @param names host names and IPv4 addresses. Nodes with different ones can bind the same port
/// @param port where an actor listens; ignored for programs
/// @param self the address that an actor gives to others: its node's address, or its [#socket]
/// @param hasOnlySockets whether all its messages pass sockets, which is true for a program, and for an actor beside
///     programs of editions 1 to 3
public record HostPlan(ImmutableList<String> names, int port, Address self, boolean hasOnlySockets) {

    /// The address that an actor would have on a real machine.
    public static Address socket(ImmutableList<String> names, int port) {
        return Address.of(names.isEmpty() ? Ipv4.LOOPBACK : names.getFirst(), port);
    }
}
