package dsim.algorithms.gossip.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;

/// Messages between seeds and peers.
public sealed interface GossipMessage {

    /// Asks a seed to list the sender and to return its peer list.
    record Register(long incarnation) implements GossipMessage {}

    /// A peer in the list of a seed.
    ///
    /// @param degree the number of its links, as far as the seed knows
    record PeerEntry(Address address, int degree) {}

    /// Answers [Register] with the other peers. A list that exceeds one datagram is sent in several pages.
    ///
    /// @param page from 0
    /// @param pages number of pages of the list, at least 1
    record PeerList(int page, int pages, ImmutableList<PeerEntry> peers) implements GossipMessage {

        public PeerList {
            if (page < 0 || page >= pages) {
                throw new IllegalArgumentException("page " + page + " of " + pages);
            }
        }
    }

    record Connect(long incarnation) implements GossipMessage {}

    /// Accepts a [Connect]: the two are neighbours.
    ///
    /// @param incarnation of the sender
    /// @param requester the incarnation that asked for the link
    record Accept(long incarnation, long requester) implements GossipMessage {}

    /// Rejects a [Connect]: the sender has its maximum of links.
    record Reject() implements GossipMessage {}

    /// Reports new links to a seed. Both ends of a link report it; the seed counts it once.
    ///
    /// @param incarnation of the sender
    record LinkReport(long incarnation, ImmutableList<PeerId> neighbours) implements GossipMessage {}

    record DeadNode(PeerId peer) implements GossipMessage, Liveness.Report {}

    record LivenessRequest(long incarnation) implements GossipMessage, Liveness.Request {}

    record LivenessReply(long incarnation) implements GossipMessage, Liveness.Reply {}

    /// A gossip message, which every peer forwards once.
    ///
    /// @param hops the number of links that it has travelled on arrival, at least 1
    record Rumour(RumourId id, int hops) implements GossipMessage, GossipCopy {

        @Override
        public Object original() {
            return id;
        }

        public Rumour {
            if (hops < 1) {
                throw new IllegalArgumentException("hops must be at least 1, not " + hops);
            }
        }
    }

    /// A client's request to originate a gossip message.
    record Say() implements GossipMessage {}
}
