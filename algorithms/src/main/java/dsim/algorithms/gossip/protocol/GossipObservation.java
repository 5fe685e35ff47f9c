package dsim.algorithms.gossip.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Observation;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;

/** The events that seeds and peers report for checks, metrics and the narration. */
public sealed interface GossipObservation extends Observation {

    /** A seed added a peer to its list. */
    record Registered(PeerId peer) implements GossipObservation {}

    /** A seed removed a peer from its list after the first report of its death. */
    record Removed(PeerId peer) implements GossipObservation {}

    /** The list of a seed that has not changed for a while. */
    record ListReported(ImmutableList<PeerEntry> peers) implements GossipObservation {}

    /**
     * A peer gave up seeds that do not answer, and continues with others.
     *
     * @param asked the number of these seeds
     */
    record SeedsUnresponsive(int asked) implements GossipObservation {}

    /**
     * A peer has joined the network.
     *
     * @param links the number of its neighbours
     */
    record Joined(PeerId self, int links) implements GossipObservation {}

    record NeighboursAdded(ImmutableList<PeerId> neighbours) implements GossipObservation {}

    /** A peer declared a neighbour dead and removed it. */
    record DeclaredDead(PeerId neighbour) implements GossipObservation {}

    record Originated(RumourId rumour) implements GossipObservation {}

    /**
     * A peer received a gossip message for the first time.
     *
     * @param hops the number of links that it travelled
     */
    record Delivered(RumourId rumour, int hops) implements GossipObservation, Receipt {}
}
