package dsim.algorithms.bitcoin.protocol.client;

/// The timeouts of a connection to a peer. One is set at a time.
public enum ClientTimer implements BitcoinClient.Timer {
    HANDSHAKE_TIMEOUT,
    HEADERS_TIMEOUT,
    INVENTORY_TIMEOUT,
    BLOCK_TIMEOUT,
    /// Ends the wait for the following block, whose header is not known.
    NEXT_BLOCK_TIMEOUT,
    /// Ends the wait for earlier blocks that contain spent outputs.
    EARLIER_BLOCKS_TIMEOUT,
    /// Ends the wait for the peer to request an announced block.
    REQUEST_TIMEOUT,
    /// Ends the wait for the peer to react to a submitted block.
    VERDICT_TIMEOUT
}
