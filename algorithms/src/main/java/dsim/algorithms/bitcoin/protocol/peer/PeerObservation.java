package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.algorithms.bitcoin.chain.Hash256;

/// Observations of a full node. A block's `content` is the hash of all its bytes, which its header hash does not cover.
public sealed interface PeerObservation extends Observation {

    /// The handshake with a peer is complete.
    record Connected(Address peer, String userAgent, int protocol, long services) implements PeerObservation {}

    /// The node has accepted a block as its new tip.
    ///
    /// @param abandoned number of blocks that left the best chain
    /// @param joined the blocks that joined the best chain; the new tip is the last
    record BlockAccepted(
            Address from, Hash256 hash, Hash256 content, int height, int abandoned, ImmutableList<Hash256> joined)
            implements PeerObservation {}

    /// The node has stored a block on a side branch.
    record SideBlockStored(Address from, Hash256 hash, Hash256 content) implements PeerObservation {}

    /// The node has ignored a block: its branch is too old, or the storage limit is reached.
    record BlockIgnored(Address from, Hash256 hash, Hash256 content) implements PeerObservation {}

    record BlockRejected(
            Address from, Hash256 hash, Hash256 content, Misbehavior misbehavior, String evidence, Reaction reaction)
            implements PeerObservation {}

    /// A peer has violated the protocol.
    record PeerMisbehaved(Address from, Misbehavior misbehavior, String evidence, Reaction reaction)
            implements PeerObservation {}

    /// The node announces its new tip to a peer.
    record BlockAnnounced(Address to, Hash256 hash) implements PeerObservation {}
}
