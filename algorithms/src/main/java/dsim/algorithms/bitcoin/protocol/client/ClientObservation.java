package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.validation.Coin;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// Observations of a client.
public sealed interface ClientObservation extends Observation {

    record Connecting(Address peer) implements ClientObservation {}

    /// The handshake with a peer is complete.
    record Connected(Address peer, String userAgent, int protocol, long services, int startHeight)
            implements ClientObservation {}

    /// The client knows the chain up to a height.
    record ChainKnown(Address peer, int height) implements ClientObservation {}

    /// The client uses `getblocks` from now on, because the peer sends no headers.
    ///
    /// @param why as a clause
    record FellBackToGetBlocks(Address peer, String why) implements ClientObservation {}

    /// A peer did not deliver the block.
    ///
    /// @param sentence the reason, as a clause
    record PeerFailed(Address peer, Failure failure, String sentence) implements ClientObservation {}

    record AllPeersFailed() implements ClientObservation {}

    /// The client has received the block.
    ///
    /// @param peer the sender
    /// @param isLinked whether headers link the block to the genesis block
    /// @param previous the header of the previous block, if known
    /// @param medianTime the median time of the blocks before it, if known
    /// @param next the header of the next block, if there is one
    /// @param spent the outputs that its transactions spend, as far as they were found
    /// @param wanted number of outputs that were searched for
    /// @param searched number of earlier blocks that were searched
    /// @param limit why not all were found, as a clause; empty if all were found
    record Fetched(
            Address peer,
            int height,
            Block block,
            boolean isLinked,
            Optional<BlockHeader> previous,
            OptionalLong medianTime,
            Optional<BlockHeader> next,
            ImmutableMap<OutPoint, Coin> spent,
            int wanted,
            int searched,
            String limit)
            implements ClientObservation {

        /// Whether all earlier blocks were searched: outputs that were not found do not exist.
        public boolean isComplete() {
            return searched >= height - 1;
        }
    }

    /// The block cannot be tampered with as configured.
    ///
    /// @param sentence the reason, as a clause
    record TamperingFailed(String sentence) implements ClientObservation {}

    /// The client submits a block to a peer.
    ///
    /// @param isTampered whether it differs from the fetched block
    /// @param content the hash of all its bytes
    record Submitting(Address peer, String offer, boolean isTampered, Hash256 hash, Hash256 content)
            implements ClientObservation {}

    /// The reaction of a peer to a submitted block.
    ///
    /// @param offer the name of the block
    /// @param hash of the block
    /// @param wasRequested whether the peer requested the block after its announcement; true if it was sent without one
    /// @param reject the `reject` message of the peer
    /// @param disconnectedAfter time from the submission until the peer disconnected
    /// @param wasAnnounced whether the peer announced the block, as nodes do with a new tip
    /// @param retrieval what the peer sent when the block was requested back
    record PeerReacted(
            Address peer,
            String offer,
            Hash256 hash,
            boolean wasRequested,
            Optional<Reject> reject,
            Optional<Duration> disconnectedAfter,
            boolean wasAnnounced,
            Retrieval retrieval)
            implements ClientObservation {

        public Outcome outcome() {
            if (reject.isPresent()) {
                return Outcome.REJECTED;
            } else if (wasAnnounced) {
                return Outcome.ACCEPTED;
            } else if (disconnectedAfter.isPresent()) {
                return Outcome.DISCONNECTED;
            } else if (!wasRequested) {
                return Outcome.NOT_WANTED;
            }
            return retrieval == Retrieval.THIS ? Outcome.KEPT : Outcome.SILENCE;
        }
    }

    record SubmissionFailed(Address peer, String offer, Failure failure, String sentence)
            implements ClientObservation {}

    record Done() implements ClientObservation {}

    /// The answer of a peer when the client asks it for a block that the client has submitted.
    enum Retrieval {
        /// The block, byte for byte.
        THIS,
        /// Another block with the same hash.
        ITS_OWN,
        /// `notfound`.
        NOT_FOUND,
        /// No answer.
        NOTHING,
        /// The block was not requested.
        NOT_ASKED
    }

    enum Outcome {
        REJECTED,
        /// The peer disconnected without a message.
        DISCONNECTED,
        /// The peer did not request the announced block.
        NOT_WANTED,
        /// No reaction: the block was ignored or stored on a side branch.
        SILENCE,
        /// The peer stored the block, but did not announce it.
        KEPT,
        /// The peer accepted and announced the block.
        ACCEPTED
    }
}
