package dsim.algorithms.torrent.protocol;

import dsim.actor.ByteString;

/// The content that peers exchange, in pieces of equal length; the last piece may be shorter.
///
/// @param infoHash identifies the torrent: 20 bytes
/// @param length of the content in bytes, at least 1
/// @param pieceLength of each piece but the last, at least 1
public record Torrent(ByteString infoHash, long length, int pieceLength) {

    /// The length of blocks in all common clients.
    public static final int BLOCK_LENGTH = 16_384;

    public Torrent {
        if (infoHash.size() != 20) {
            throw new IllegalArgumentException("an info-hash must have 20 bytes, not " + infoHash.size());
        }
        if (length < 1 || pieceLength < 1) {
            throw new IllegalArgumentException(
                    "content and pieces must not be empty: " + length + " and " + pieceLength);
        }
        if ((length - 1) / pieceLength >= Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    length + " bytes in pieces of " + pieceLength + " bytes are more than 2^31 - 1 pieces");
        }
    }

    public int pieces() {
        return (int) ((length - 1) / pieceLength + 1);
    }

    public int lengthOf(int piece) {
        return (int) Math.min(pieceLength, length - (long) piece * pieceLength);
    }
}
