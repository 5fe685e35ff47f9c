package dsim.algorithms.torrent.disk;

import com.google.common.collect.ImmutableList;
import dsim.actor.Blob;
import dsim.actor.ByteString;
import dsim.algorithm.file.CopyingStorage;
import dsim.algorithm.file.KeptCopy;
import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.metainfo.Metainfo.FileEntry;
import dsim.algorithms.torrent.protocol.PieceSet;
import dsim.algorithms.torrent.protocol.StorageMessage.BlockRead;
import dsim.algorithms.torrent.protocol.StorageMessage.Open;
import dsim.algorithms.torrent.protocol.StorageMessage.Opened;
import dsim.algorithms.torrent.protocol.StorageMessage.PieceStored;
import dsim.algorithms.torrent.protocol.StorageMessage.ReadBlock;
import dsim.algorithms.torrent.protocol.StorageMessage.WriteBlock;
import dsim.algorithms.torrent.protocol.Torrent;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The pieces of a torrent in the files of a folder. A piece counts as stored once its hash was verified. All hashes
/// are verified when the storage is opened, so after a crash, the pieces that were complete are valid.
public final class PieceFiles implements CopyingStorage<TorrentMessage> {

    private final Metainfo metainfo;
    private final Torrent torrent;
    private final TargetFolder folder;
    private final JoinedFiles files;
    private final ExistingFiles existing;
    private final PieceSet stored;

    /// The lengths of the blocks that are written, by their offsets in pieces that are not stored.
    private final Map<Integer, Map<Integer, Integer>> written = new HashMap<>();

    /// Holds a piece while it is verified.
    private final byte[] piece;

    private PieceFiles(Metainfo metainfo, TargetFolder folder) {
        this.metainfo = metainfo;
        this.torrent = metainfo.torrent();
        this.folder = folder;
        this.stored = new PieceSet(torrent.pieces());
        this.piece = new byte[torrent.lengthOf(0)];
        this.files = new JoinedFiles(metainfo, folder);
        this.existing = new ExistingFiles(metainfo, folder, files, stored);
    }

    /// Files that are read only.
    ///
    /// @param folder contains the file or the folder of the torrent
    /// @throws IOException if there is no such folder
    public static PieceFiles reading(Metainfo metainfo, Path folder) throws IOException {
        return new PieceFiles(metainfo, new TargetFolder(folder, false));
    }

    /// Files that are created where they are missing.
    public static PieceFiles writing(Metainfo metainfo, Path folder) throws IOException {
        return new PieceFiles(metainfo, new TargetFolder(folder, true));
    }

    /// @throws UncheckedIOException if a file cannot be read or written
    @Override
    public Optional<TorrentMessage> handle(TorrentMessage request) {
        try {
            if (request instanceof Open) {
                return Optional.of(open());
            } else if (request instanceof ReadBlock read) {
                return Optional.of(read(read));
            } else if (request instanceof WriteBlock write) {
                return write(write);
            }
            throw new AssertionError("unhandled: " + request);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ImmutableList<KeptCopy> copies() {
        return existing.copies();
    }

    private Opened open() throws IOException {
        for (FileEntry file : metainfo.files()) {
            try {
                if (!file.isPadding()) {
                    folder.file(file);
                }
            } catch (NoSuchFileException _) {
                // its pieces are missing
            }
        }
        for (int i = 0; i < torrent.pieces(); i++) {
            if (isValid(i)) {
                stored.add(i);
            }
        }
        finishIfComplete();
        return new Opened(stored.toBits());
    }

    private boolean isValid(int index) throws IOException {
        int size = torrent.lengthOf(index);
        return files.read(index, 0, ByteBuffer.wrap(piece, 0, size)) && metainfo.isPiece(index, piece, size);
    }

    private BlockRead read(ReadBlock block) throws IOException {
        byte[] bytes = new byte[block.length()];
        if (!files.read(block.piece(), block.begin(), ByteBuffer.wrap(bytes))) {
            throw new IOException("piece " + block.piece() + " has been removed");
        }
        return new BlockRead(block.piece(), block.begin(), Blob.of(ByteString.of(bytes)));
    }

    private Optional<TorrentMessage> write(WriteBlock block) throws IOException {
        int index = block.piece();
        if (stored.contains(index)) {
            return Optional.empty();
        }
        byte[] bytes = block.block().bytes().orElseThrow().toByteArray();
        existing.beforeWriting(index, block.begin(), bytes);
        files.write(index, block.begin(), bytes);
        Map<Integer, Integer> blocks = written.computeIfAbsent(index, _ -> new HashMap<>());
        blocks.put(block.begin(), bytes.length);
        if (blocks.values().stream().mapToLong(size -> size).sum() < torrent.lengthOf(index)) {
            return Optional.empty();
        }
        written.remove(index);
        boolean isStored = isValid(index) && stored.add(index);
        finishIfComplete();
        return Optional.of(new PieceStored(index, isStored));
    }

    private void finishIfComplete() throws IOException {
        if (folder.isWritable() && stored.isFull()) {
            existing.finish();
        }
    }
}
