package dsim.algorithms.gossip.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.codec.Addressed;
import java.util.function.UnaryOperator;

/// The events that seeds and peers report for checks, metrics and the narration.
public sealed interface GossipObservation extends Observation {

    /// A seed added a peer to its list.
    record Registered(PeerId peer) implements GossipObservation, Addressed<Registered> {
        @Override
        public Registered withAddresses(UnaryOperator<Address> replacement) {
            return new Registered(peer.withAddress(replacement));
        }
    }

    /// A seed removed a peer from its list after the first report of its death.
    record Removed(PeerId peer) implements GossipObservation, Addressed<Removed> {
        @Override
        public Removed withAddresses(UnaryOperator<Address> replacement) {
            return new Removed(peer.withAddress(replacement));
        }
    }

    /// The list of a seed that has not changed for a while.
    record ListReported(ImmutableList<PeerEntry> peers) implements GossipObservation {}

    /// A peer gave up seeds that do not answer, and continues with others.
    ///
    /// @param asked the number of these seeds
    record SeedsUnresponsive(int asked) implements GossipObservation {}

    /// A peer has joined the network.
    ///
    /// @param links the number of its neighbours
    record Joined(PeerId self, int links) implements GossipObservation, Addressed<Joined> {
        @Override
        public Joined withAddresses(UnaryOperator<Address> replacement) {
            return new Joined(self.withAddress(replacement), links);
        }
    }

    record NeighboursAdded(ImmutableList<PeerId> neighbours) implements GossipObservation, Addressed<NeighboursAdded> {
        @Override
        public NeighboursAdded withAddresses(UnaryOperator<Address> replacement) {
            return new NeighboursAdded(
                    ImmutableList.copyOf(Lists.transform(neighbours, peer -> peer.withAddress(replacement))));
        }
    }

    /// A peer declared a neighbour dead and removed it.
    record DeclaredDead(PeerId neighbour) implements GossipObservation, Addressed<DeclaredDead> {
        @Override
        public DeclaredDead withAddresses(UnaryOperator<Address> replacement) {
            return new DeclaredDead(neighbour.withAddress(replacement));
        }
    }

    record Originated(RumourId rumour) implements GossipObservation {}

    /// A peer received a gossip message for the first time.
    ///
    /// @param hops the number of links that it travelled
    record Delivered(RumourId rumour, int hops) implements GossipObservation, Receipt {}
}
