package dsim.algorithms.torrent.disk;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import com.google.common.math.IntMath;
import dsim.algorithms.torrent.metainfo.Metainfo.FileEntry;
import dsim.algorithms.torrent.protocol.Torrent;
import java.io.IOException;
import java.math.RoundingMode;
import java.nio.ByteBuffer;

/// The hashes of the blocks that a download may overwrite, because it has written them. The torrent's own hashes cover
/// only whole pieces, so they cannot tell an unfinished piece from a user's work.
///
/// The hashes are in a hidden file, with eight bytes for each block. It exists only while the download is unfinished.
final class BlockHashes {

    /// Invalidates the hashes of release 0.11.0, which may belong to a user's blocks.
    private static final long SALT = 1;

    private final TargetFolder folder;
    private final FileEntry file;
    private final int blocksPerPiece;

    BlockHashes(Torrent torrent, TargetFolder folder) {
        this.folder = folder;
        this.blocksPerPiece = IntMath.divide(torrent.pieceLength(), Torrent.BLOCK_LENGTH, RoundingMode.CEILING);
        String name = ".dsim-" + torrent.infoHash().toHex() + ".unfinished";
        this.file = new FileEntry(ImmutableList.of(name), position(torrent.pieces(), 0), false);
    }

    void put(int piece, int begin, byte[] block) throws IOException {
        folder.file(file).write(hash(block), position(piece, begin));
    }

    boolean contain(int piece, int begin, byte[] block) throws IOException {
        ByteBuffer stored = ByteBuffer.allocate(Long.BYTES);
        folder.file(file).read(stored, position(piece, begin));
        return stored.flip().equals(hash(block));
    }

    void delete() throws IOException {
        folder.delete(file);
    }

    private long position(int piece, int begin) {
        return ((long) piece * blocksPerPiece + begin / Torrent.BLOCK_LENGTH) * Long.BYTES;
    }

    private static ByteBuffer hash(byte[] block) {
        long hash = Hashing.farmHashFingerprint64().hashBytes(block).asLong() ^ SALT;
        return ByteBuffer.allocate(Long.BYTES).putLong(0, hash);
    }
}
