package dsim.algorithms.bitcoin.protocol.client;

import java.util.Locale;

/// Why a peer did not deliver the block.
public enum Failure {
    REFUSED,
    UNRESOLVED,
    UNREACHABLE,
    DISCONNECTED,
    SILENT,
    /// The peer belongs to another Bitcoin network.
    WRONG_NETWORK,
    /// The peer answered with random bytes, as in an encrypted handshake (BIP 324).
    ENCRYPTED,
    /// The peer speaks a text protocol.
    NOT_BITCOIN,
    CHECKSUM,
    MALFORMED,
    /// The client has connected to itself.
    SELF,
    /// The peer's chain ends below the wanted height.
    TOO_SHORT,
    /// The peer has deleted old blocks.
    PRUNED,
    NOT_FOUND,
    /// The headers of the peer do not form a valid chain.
    INVALID_CHAIN,
    /// The peer sent another block than the requested one.
    WRONG_BLOCK;

    /// The name in JSON, such as `too-short`.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Removes the client's guess at the cause from its sentence about a failure. The events keep the guess, because
    /// stored runs contain it.
    public static String withoutGuess(String sentence) {
        return sentence.replaceFirst(", (as nodes|perhaps because) .*", "");
    }
}
