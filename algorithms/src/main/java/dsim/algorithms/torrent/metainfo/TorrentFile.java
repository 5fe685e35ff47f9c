package dsim.algorithms.torrent.metainfo;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dsim.actor.ByteString;
import dsim.algorithm.ProgressListener;
import dsim.codec.ByteSink;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Makes the content of a `.torrent` file.
public final class TorrentFile {

    private static final int PIECE_LENGTH_MIN = 1 << 14;
    private static final int PIECES_USUAL_MAX = 1 << 12;

    private final ImmutableList<Path> files;
    private final long length;
    private final ProgressListener progress;

    private TorrentFile(ImmutableList<Path> files, ProgressListener progress) throws IOException {
        this.files = files;
        this.progress = progress;
        long sum = 0;
        for (Path file : files) {
            sum += Files.size(file);
        }
        this.length = sum;
    }

    /// Reads files and computes the hashes of their pieces.
    ///
    /// @param source a file, or a folder, whose files are included except for symbolic links
    /// @param tracker its URL
    /// @return the content of the torrent file; empty if `progress` has ended the computation
    /// @throws IllegalArgumentException if the files cannot be exchanged; the message is shown to the user
    public static Optional<ByteString> of(Path source, String tracker, ProgressListener progress) throws IOException {
        Path root = source.toRealPath();
        boolean isFolder = Files.isDirectory(root);
        TorrentFile torrent = new TorrentFile(isFolder ? filesBelow(root) : ImmutableList.of(root), progress);
        ImmutableSortedMap.Builder<String, Object> info = ImmutableSortedMap.naturalOrder();
        info.put("name", utf8(root.getFileName()));
        if (isFolder) {
            info.put("files", torrent.entries(root));
        } else {
            info.put("length", torrent.length);
        }
        int pieceLength = torrent.pieceLength();
        info.put("piece length", (long) pieceLength);
        return torrent.hashes(pieceLength).map(hashes -> {
            info.put("pieces", hashes);
            ByteString file = Bencoding.encode(new Dictionary(
                    ImmutableSortedMap.of("announce", utf8(tracker), "info", new Dictionary(info.buildOrThrow()))));
            Metainfo.parse(file);
            return file;
        });
    }

    private static ImmutableList<Path> filesBelow(Path folder) throws IOException {
        try (Stream<Path> found = Files.walk(folder)) {
            return found.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .collect(ImmutableList.toImmutableList());
        }
    }

    private static ByteString utf8(Object text) {
        return ByteString.of(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private ImmutableList<Object> entries(Path folder) throws IOException {
        ImmutableList.Builder<Object> entries = ImmutableList.builder();
        for (Path file : files) {
            ImmutableList<Object> path = StreamSupport.stream(
                            folder.relativize(file).spliterator(), false)
                    .map(TorrentFile::utf8)
                    .collect(ImmutableList.toImmutableList());
            entries.add(new Dictionary(ImmutableSortedMap.of("length", Files.size(file), "path", path)));
        }
        return entries.build();
    }

    /// A power of two, so that the number of pieces stays small.
    private int pieceLength() {
        int pieceLength = PIECE_LENGTH_MIN;
        while (length / pieceLength > PIECES_USUAL_MAX) {
            pieceLength = Math.multiplyExact(pieceLength, 2);
        }
        return pieceLength;
    }

    private Optional<ByteString> hashes(int pieceLength) throws IOException {
        ByteSink hashes = new ByteSink();
        byte[] piece = new byte[(int) Math.min(pieceLength, length)];
        int filled = 0;
        long done = 0;
        for (Path file : files) {
            try (InputStream in = Files.newInputStream(file)) {
                int read = in.readNBytes(piece, filled, piece.length - filled);
                while (read > 0) {
                    filled += read;
                    done += read;
                    if (filled == piece.length || done == length) {
                        hashes.putBytes(Sha1.of(piece, filled));
                        filled = 0;
                        if (!progress.onProgress((double) done / length)) {
                            return Optional.empty();
                        }
                    }
                    read = in.readNBytes(piece, filled, piece.length - filled);
                }
            }
        }
        if (done != length) {
            throw new IOException("a file has changed while it was read");
        }
        return Optional.of(ByteString.of(hashes.toByteArray()));
    }
}
