package dsim.algorithms.torrent.disk;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.file.KeptCopy;
import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.metainfo.Metainfo.FileEntry;
import dsim.algorithms.torrent.protocol.PieceSet;
import dsim.algorithms.torrent.protocol.Torrent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Keeps a download from destroying files that already have its names. Before the download's first change, each file is
/// copied unless it contains only valid pieces, blocks that an interrupted download has written, and the blocks of
/// zeros between them.
final class ExistingFiles {

    private record Block(int piece, int begin, int length) {}

    private final Metainfo metainfo;
    private final TargetFolder folder;
    private final JoinedFiles joined;
    private final PieceSet valid;
    private final BlockHashes hashes;
    private volatile ImmutableList<KeptCopy> copies = ImmutableList.of();
    private boolean isTakenOver;

    /// Guards the files in a folder. The caller keeps the set of valid pieces up to date.
    ExistingFiles(Metainfo metainfo, TargetFolder folder, JoinedFiles joined, PieceSet valid) {
        this.metainfo = metainfo;
        this.folder = folder;
        this.joined = joined;
        this.valid = valid;
        this.hashes = new BlockHashes(metainfo.torrent(), folder);
    }

    ImmutableList<KeptCopy> copies() {
        return copies;
    }

    void beforeWriting(int piece, int begin, byte[] block) throws IOException {
        takeOver();
        hashes.put(piece, begin, block);
    }

    /// Ends a download whose pieces are all valid. Even if it wrote nothing, a file may be too long.
    void finish() throws IOException {
        takeOver();
        hashes.delete();
    }

    /// Makes the copies, cuts the files that are too long, and fills the copied blocks with zeros. So any foreign block
    /// that a later run finds is new or restored, and needs a copy.
    private void takeOver() throws IOException {
        if (isTakenOver) {
            return;
        }
        List<Block> foreign = foreignBlocks();
        Set<FileEntry> withForeignBlocks = new HashSet<>();
        foreign.forEach(block -> withForeignBlocks.addAll(joined.filesOf(block.piece, block.begin, block.length)));
        ImmutableList.Builder<KeptCopy> kept = ImmutableList.builder();
        for (FileEntry file : metainfo.files()) {
            long size = file.isPadding() ? 0 : folder.file(file).size();
            if (size > file.length() || (size > 0 && withForeignBlocks.contains(file))) {
                copies = kept.add(folder.copy(file)).build();
                folder.file(file).truncate(file.length());
            }
        }
        for (Block block : foreign) {
            joined.write(block.piece, block.begin, new byte[block.length]);
        }
        isTakenOver = true;
    }

    private List<Block> foreignBlocks() throws IOException {
        Torrent torrent = metainfo.torrent();
        List<Block> foreign = new ArrayList<>();
        for (int piece = 0; piece < torrent.pieces(); piece++) {
            if (valid.contains(piece)) {
                continue;
            }
            for (int begin = 0; begin < torrent.lengthOf(piece); begin += Torrent.BLOCK_LENGTH) {
                int length = Math.min(Torrent.BLOCK_LENGTH, torrent.lengthOf(piece) - begin);
                byte[] bytes = joined.readPadded(piece, begin, length);
                if (!Arrays.equals(bytes, new byte[length]) && !hashes.contain(piece, begin, bytes)) {
                    foreign.add(new Block(piece, begin, length));
                }
            }
        }
        return foreign;
    }
}
