package dsim.algorithms.torrent.disk;

import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.metainfo.Metainfo.FileEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The files of a torrent as one sequence of bytes, in which a piece may span several files.
final class JoinedFiles {

    private final TargetFolder folder;
    private final int pieceLength;

    /// The files that are not empty, by their offsets in the sequence.
    private final NavigableMap<Long, FileEntry> files = new TreeMap<>();

    JoinedFiles(Metainfo metainfo, TargetFolder folder) {
        this.folder = folder;
        this.pieceLength = metainfo.torrent().pieceLength();
        long offset = 0;
        for (FileEntry file : metainfo.files()) {
            if (file.length() > 0) {
                files.put(offset, file);
            }
            offset += file.length();
        }
    }

    /// Fills a buffer, and returns whether the files contain all its bytes.
    boolean read(int piece, int begin, ByteBuffer bytes) throws IOException {
        return transfer(offset(piece, begin), bytes, FileChannel::read);
    }

    /// Reads a block, with zeros where a file is too short.
    byte[] readPadded(int piece, int begin, int length) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(length);
        transfer(offset(piece, begin), block, (file, bytes, position) -> {
            int count = file.read(bytes, position);
            return count < 0 ? fillWithZeros(bytes) : count;
        });
        return block.array();
    }

    void write(int piece, int begin, byte[] block) throws IOException {
        transfer(offset(piece, begin), ByteBuffer.wrap(block), FileChannel::write);
    }

    /// The files to which the bytes of a block belong.
    Collection<FileEntry> filesOf(int piece, int begin, int length) {
        long offset = offset(piece, begin);
        return files.subMap(files.floorKey(offset), offset + length).values();
    }

    private long offset(int piece, int begin) {
        return (long) piece * pieceLength + begin;
    }

    private static int fillWithZeros(ByteBuffer bytes) {
        int count = bytes.remaining();
        bytes.put(new byte[count]);
        return count;
    }

    /// Reads or writes at a position of a file.
    private interface Access {
        int transfer(FileChannel file, ByteBuffer bytes, long position) throws IOException;
    }

    /// Reads or writes bytes of the concatenated files.
    ///
    /// @return whether the files have all of them
    private boolean transfer(long offset, ByteBuffer bytes, Access access) throws IOException {
        int end = bytes.limit();
        long at = offset;
        while (bytes.position() < end) {
            Map.Entry<Long, FileEntry> file = files.floorEntry(at);
            long position = at - file.getKey();
            long left = file.getValue().length() - position;
            bytes.limit((int) Math.min(end, bytes.position() + left));
            int count = transfer(file.getValue(), bytes, position, access);
            if (count <= 0) {
                return false;
            }
            at += count;
        }
        return true;
    }

    private int transfer(FileEntry file, ByteBuffer bytes, long position, Access access) throws IOException {
        if (file.isPadding()) {
            return fillWithZeros(bytes);
        }
        try {
            return access.transfer(folder.file(file), bytes, position);
        } catch (NoSuchFileException _) {
            return 0;
        }
    }
}
