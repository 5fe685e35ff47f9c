package dsim.algorithms.gossip.protocol.lab;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.algorithms.gossip.protocol.Receipt;
import dsim.algorithms.gossip.protocol.RumourId;

/// The events that seeds and peers of the assignment report, besides
/// [dsim.algorithms.gossip.protocol.GossipObservation].
public sealed interface LabObservation extends Observation {

    record ListSent(Address peer, int peers) implements LabObservation {}

    /// A peer asks a seed to list it.
    record Registering(Address seed) implements LabObservation {}

    record ListReceived(Address seed, ImmutableList<Address> peers) implements LabObservation {}

    record SeedUnreachable(Address seed) implements LabObservation {}

    /// A peer received a gossip message for the first time.
    ///
    /// @param sender the neighbour, or its host if the message has a connection of its own
    record GossipReceived(RumourId rumour, String sender, String text) implements LabObservation, Receipt {

        @Override
        public int hops() {
            return 0;
        }
    }

    /// Another program does not follow the protocol.
    ///
    /// @param program its address, or its host if the message has a connection of its own
    /// @param what it does: a verb with its object
    record Irregular(String program, String what) implements LabObservation {}
}
