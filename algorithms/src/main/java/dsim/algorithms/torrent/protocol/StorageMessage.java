package dsim.algorithms.torrent.protocol;

import dsim.actor.Blob;
import dsim.actor.ByteString;

/// Messages between a node and the storage of its pieces, which a node reaches at [dsim.actor.Storage#ADDRESS].
///
/// In a simulation the storage is in memory and its blobs have no bytes; live it is a folder on disk.
public sealed interface StorageMessage extends TorrentMessage {

    /// Asks for the pieces that are stored. The storage verifies them, and answers [Opened].
    record Open() implements StorageMessage {}

    /// The pieces that are stored and valid.
    ///
    /// @param bits as in [PeerMessage.Bitfield]
    record Opened(ByteString bits) implements StorageMessage {}

    /// Asks for a block of a stored piece. The storage answers [BlockRead].
    record ReadBlock(int piece, int begin, int length) implements StorageMessage {}

    record BlockRead(int piece, int begin, Blob block) implements StorageMessage {}

    /// Stores a block. The storage answers [PieceStored] after the last missing block of a piece, else nothing.
    record WriteBlock(int piece, int begin, Blob block) implements StorageMessage {}

    /// All blocks of a piece have been written.
    ///
    /// @param isValid whether its hash is right; if not, the storage has dropped the piece
    record PieceStored(int piece, boolean isValid) implements StorageMessage {}
}
