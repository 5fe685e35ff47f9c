package dsim.algorithms.torrent.protocol;

import dsim.actor.Blob;
import dsim.actor.ByteString;
import dsim.trace.Routine;

/// Messages between peers, in the terms of BEP 3. Pieces are numbered from 0; a block is a part of a piece.
public sealed interface PeerMessage extends TorrentMessage {

    /// The first message in each direction. The peer that has opened the connection sends it first, and nothing else
    /// before it has received the other handshake.
    ///
    /// @param infoHash identifies the torrent: 20 bytes
    /// @param peerId 20 bytes, random for each start of a peer
    record Handshake(ByteString infoHash, ByteString peerId) implements PeerMessage {}

    /// Has no meaning but to keep the connection open.
    record KeepAlive() implements PeerMessage, Routine {}

    /// The sender answers no requests until it sends [Unchoke].
    record Choke() implements PeerMessage {}

    /// The sender answers requests.
    record Unchoke() implements PeerMessage {}

    /// The receiver has pieces that the sender needs.
    record Interested() implements PeerMessage {}

    /// The receiver has no pieces that the sender needs.
    record NotInterested() implements PeerMessage {}

    record Have(int piece) implements PeerMessage, Routine {}

    /// All pieces that the sender has. Usually sent once, after the handshakes, unless it has none.
    ///
    /// @param bits one bit for each piece; piece 0 is the highest bit of the first byte, spare bits are 0
    record Bitfield(ByteString bits) implements PeerMessage {}

    /// Asks for a block.
    ///
    /// @param begin the offset in the piece
    /// @param length usually 16 KiB; less at the end of the last piece
    record Request(int piece, int begin, int length) implements PeerMessage, Routine {}

    /// A block.
    ///
    /// @param begin the offset in the piece
    record Piece(int piece, int begin, Blob block) implements PeerMessage {}

    record Cancel(int piece, int begin, int length) implements PeerMessage {}
}
