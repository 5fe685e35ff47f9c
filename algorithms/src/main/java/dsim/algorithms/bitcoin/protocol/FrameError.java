package dsim.algorithms.bitcoin.protocol;

/// Why bytes are not a message of a network.
public enum FrameError {
    OTHER_NETWORK,

    /// The bytes do not start with a magic: another protocol, or an encrypted handshake (BIP 324).
    NO_MAGIC,

    OVERSIZE,

    WRONG_CHECKSUM,

    MALFORMED_PAYLOAD,

    /// A list of hashes, headers or addresses is longer than the protocol allows.
    LIST_TOO_LONG
}
