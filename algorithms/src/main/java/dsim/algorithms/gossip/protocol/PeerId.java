package dsim.algorithms.gossip.protocol;

import dsim.actor.Address;
import java.util.function.UnaryOperator;

/// An incarnation of a peer: a peer that restarts after a crash has the same address and a greater incarnation number.
///
/// If a peer loses its stored state and its clock is also reset, it may restart with an incarnation number that it has
/// used before. Other nodes then cannot tell these two starts apart.
///
/// A report that a peer is dead names the incarnation, so a report that arrives after a restart cannot remove the
/// restarted peer.
///
/// @param incarnation increases with each start
public record PeerId(Address address, long incarnation) {

    PeerId withAddress(UnaryOperator<Address> replacement) {
        return new PeerId(replacement.apply(address), incarnation);
    }

    /// The name of the peer in reports.
    public String name() {
        return address.name();
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
