package dsim.algorithms.bitcoin.protocol.peer;

import static dsim.algorithms.bitcoin.protocol.peer.Reaction.ANSWERS_ENCRYPTED;
import static dsim.algorithms.bitcoin.protocol.peer.Reaction.DISCONNECTS;
import static dsim.algorithms.bitcoin.protocol.peer.Reaction.IGNORES;
import static dsim.algorithms.bitcoin.protocol.peer.Reaction.REJECTS;
import static dsim.algorithms.bitcoin.protocol.peer.Reaction.REJECTS_AND_BANS;
import static dsim.algorithms.bitcoin.protocol.peer.Reaction.REJECTS_AND_DISCONNECTS;
import static dsim.algorithms.bitcoin.protocol.peer.Reaction.REQUESTS_EARLIER_BLOCKS;
import static dsim.algorithms.bitcoin.protocol.peer.Reaction.SENDS_VERSION;

import com.google.common.collect.ImmutableMap;
import java.util.Objects;

/// Protocol violations, and how each node implementation reacts to them.
///
/// Source: observed reactions of Bitcoin Core 31.99, Bitcoin Knots 29.4, btcd 0.26.1 and bcoin 2.2.0, in this order.
/// Assumptions: Knots reacts like Core where it was not tested; for `FORM`, `HEADER_TIME`, `OVERSIZE` and `INPUTS` the
/// reaction to the most similar violation is used. The reactions to late feature messages (BIP 155 and 339) were not
/// observed, but follow the source code of Core and btcd.
///
/// Add new constants at the end, because the digests of stored runs depend on the positions.
///
/// `NO_MAGIC_FIRST` can be an encrypted handshake (BIP 324), which is not supported. A caller that is disconnected
/// without an answer retries without encryption; after an answer it would wait.
public enum Misbehavior {
    OLD_VERSION(0x11, DISCONNECTS, DISCONNECTS, IGNORES, DISCONNECTS, "protocol version is too old"),
    VERACK_FIRST(
            0x01,
            ANSWERS_ENCRYPTED,
            ANSWERS_ENCRYPTED,
            REJECTS_AND_DISCONNECTS,
            SENDS_VERSION,
            "version must come first"),
    SECOND_VERSION(0x12, IGNORES, IGNORES, REJECTS_AND_DISCONNECTS, DISCONNECTS, "duplicate version message"),
    ASKED_BEFORE_VERACK(0x01, IGNORES, IGNORES, DISCONNECTS, IGNORES, "verack must come first"),
    NO_MAGIC_FIRST(0x01, DISCONNECTS, DISCONNECTS, DISCONNECTS, REJECTS, "message from other network"),
    WRONG_MAGIC_FIRST(0x01, DISCONNECTS, DISCONNECTS, DISCONNECTS, REJECTS, "message from other network"),
    WRONG_MAGIC(0x01, DISCONNECTS, DISCONNECTS, REJECTS_AND_DISCONNECTS, REJECTS, "message from other network"),
    BAD_CHECKSUM(0x01, IGNORES, IGNORES, REJECTS_AND_DISCONNECTS, REJECTS, "payload checksum failed"),
    MALFORMED(0x01, IGNORES, IGNORES, REJECTS_AND_DISCONNECTS, REJECTS, "unexpected EOF"),
    OVERSIZE(0x01, DISCONNECTS, DISCONNECTS, REJECTS_AND_DISCONNECTS, DISCONNECTS, "message payload is too large"),
    MEMPOOL_WITHOUT_BLOOM(0x01, DISCONNECTS, IGNORES, IGNORES, IGNORES, "mempool"),

    UNREQUESTED_ON_MAIN(0x10, IGNORES, IGNORES, DISCONNECTS, DISCONNECTS, "unrequested block"),
    UNREQUESTED(0x10, IGNORES, IGNORES, IGNORES, DISCONNECTS, "unrequested block"),
    WITNESS_FROM_PLAIN_PEER(0x01, IGNORES, IGNORES, REJECTS_AND_DISCONNECTS, IGNORES, "unexpected EOF"),
    KNOWN_BLOCK(0x12, IGNORES, IGNORES, REJECTS, IGNORES, "already have block"),
    KNOWN_TO_BE_INVALID(0x12, IGNORES, IGNORES, REJECTS, IGNORES, "already have block"),
    UNKNOWN_PREVIOUS(
            0x10, DISCONNECTS, IGNORES, REQUESTS_EARLIER_BLOCKS, REQUESTS_EARLIER_BLOCKS, "previous block is unknown"),
    MERKLE_ROOT(0x10, DISCONNECTS, DISCONNECTS, REJECTS, REJECTS_AND_BANS, "block merkle root is invalid"),
    WITNESS_COMMITMENT(0x10, DISCONNECTS, DISCONNECTS, REJECTS, REJECTS_AND_BANS, "witness commitment does not match"),
    PROOF_OF_WORK(0x10, DISCONNECTS, IGNORES, REJECTS, REJECTS, "block hash is higher than expected max of target"),
    HEADER_TIME(0x10, DISCONNECTS, IGNORES, REJECTS, REJECTS, "block timestamp is not after expected"),
    FORM(0x10, DISCONNECTS, IGNORES, REJECTS, REJECTS_AND_BANS, "block is not well formed"),
    INPUTS(0x10, DISCONNECTS, IGNORES, REJECTS, REJECTS_AND_BANS, "output is unknown or already spent"),
    COINBASE_VALUE(0x10, DISCONNECTS, IGNORES, REJECTS, REJECTS_AND_BANS, "coinbase pays more than expected value"),
    SCRIPTS(0x10, DISCONNECTS, IGNORES, REJECTS, REJECTS_AND_BANS, "failed to validate input: false stack entry"),

    LATE_SENDADDRV2(0x01, DISCONNECTS, DISCONNECTS, DISCONNECTS, IGNORES, "sendaddrv2 must come before verack"),
    LATE_WTXIDRELAY(0x01, DISCONNECTS, DISCONNECTS, IGNORES, IGNORES, "wtxidrelay must come before verack");

    /// The code in a `reject` message (BIP 61).
    final int code;

    private final ImmutableMap<NodeProfile, Reaction> reactions;

    /// The text in a `reject` message, unless the implementation uses the names of Bitcoin Core.
    final String rejectText;

    Misbehavior(int code, Reaction core, Reaction knots, Reaction btcd, Reaction bcoin, String rejectText) {
        this.code = code;
        this.reactions = ImmutableMap.of(
                NodeProfile.CORE, core, NodeProfile.KNOTS, knots, NodeProfile.BTCD, btcd, NodeProfile.BCOIN, bcoin);
        this.rejectText = rejectText;
    }

    /// Why a node refuses a block or a message, as a clause.
    public String inWords() {
        return switch (this) {
            case MERKLE_ROOT -> "the merkle root does not match the transactions";
            case WITNESS_COMMITMENT -> "the witness commitment does not match";
            case PROOF_OF_WORK -> "its hash is above the target";
            case SCRIPTS -> "a signature or script no longer fits";
            default -> rejectText;
        };
    }

    public Reaction reactionOf(NodeProfile profile) {
        return Objects.requireNonNull(reactions.get(profile));
    }
}
