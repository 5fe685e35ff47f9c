package dsim.algorithms.bitcoin.protocol.peer;

import dsim.actor.Address;

/// Timers of a full node.
public sealed interface PeerTimer {

    record VerackTimeout(Address peer) implements PeerTimer {}

    record BlocksTimeout(Address peer) implements PeerTimer {}

    /// Before the next attempt to connect to a neighbour.
    record Reconnect(Address neighbour) implements PeerTimer {}
}
