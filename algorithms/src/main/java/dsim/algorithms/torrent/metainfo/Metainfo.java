package dsim.algorithms.torrent.metainfo;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.math.LongMath;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.Torrent;
import dsim.codec.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The content of a `.torrent` file (BEP 3): which files are exchanged, and the hashes of their pieces.
///
/// @param trackers the URLs of the trackers in tiers, the preferred tier first (BEP 12); may be empty
/// @param name the name of the file, or of the folder that contains the files
/// @param files the files, whose concatenation is divided into pieces
/// @param hashes the SHA-1 of the pieces, 20 bytes each
/// @param torrent identifies the content; the info-hash is the SHA-1 of the `info` dictionary
/// @param ignored what the file has and this program does not support, such as `web seeds`
public record Metainfo(
        ImmutableList<ImmutableList<String>> trackers,
        String name,
        ImmutableList<FileEntry> files,
        ByteString hashes,
        Torrent torrent,
        ImmutableList<String> ignored) {

    private static final int PIECE_LENGTH_MAX = 1 << 26;
    private static final int PIECES_MAX = 1 << 22;
    private static final int FILES_MAX = 100_000;
    private static final int TRACKERS_MAX = 1000;

    private static final String ANNOUNCE = "announce";
    private static final String ANNOUNCE_LIST = "announce-list";
    private static final String INFO = "info";
    private static final String NAME = "name";
    private static final String PIECE_LENGTH = "piece length";
    private static final String PIECES = "pieces";
    private static final String FILES = "files";
    private static final String LENGTH = "length";
    private static final String PATH = "path";
    private static final String ATTRIBUTES = "attr";
    private static final String LINK = "symlink path";

    /// A file.
    ///
    /// @param path its path below the target folder
    /// @param length its number of bytes
    /// @param isPadding whether it consists of zeros and is not stored (BEP 47), so that the next file begins with a
    ///     piece
    public record FileEntry(ImmutableList<String> path, long length, boolean isPadding) {

        public FileEntry {
            if (path.isEmpty()) {
                throw new IllegalArgumentException("the path of a file is empty");
            }
            path.forEach(FileEntry::requireSafe);
        }

        private static void requireSafe(String part) {
            if (part.isEmpty()
                    || part.matches("\\.\\.?|[A-Za-z]:\\.*")
                    || part.chars().anyMatch(each -> each == '/' || each == '\\' || each == 0)) {
                throw new IllegalArgumentException(
                        "the path of a file contains '" + part + "', which is not a file name");
            }
        }

        @Override
        public String toString() {
            return String.join("/", path);
        }
    }

    public Metainfo {
        checkArgument(!files.isEmpty() && files.size() <= FILES_MAX, "the number of files must be 1 to " + FILES_MAX);
        checkArgument(
                torrent.pieceLength() <= PIECE_LENGTH_MAX && torrent.pieces() <= PIECES_MAX,
                "pieces have at most " + PIECE_LENGTH_MAX + " bytes, and there are at most " + PIECES_MAX);
        checkArgument(hashes.size() == Sha1.SIZE * torrent.pieces(), "the number of hashes is not that of the pieces");
        Set<List<String>> paths = new HashSet<>();
        Set<List<String>> folders = new HashSet<>();
        for (FileEntry file : files) {
            checkArgument(file.isPadding || paths.add(file.path), "two files have the path %s", file);
            for (int i = 1; i < file.path.size(); i++) {
                folders.add(file.path.subList(0, i));
            }
        }
        checkArgument(paths.stream().noneMatch(folders::contains), "a file and a folder have the same path");
    }

    /// Reads the content of a `.torrent` file.
    ///
    /// @throws IllegalArgumentException if it is invalid; the message is shown to the user
    public static Metainfo parse(ByteString file) {
        checkArgument(
                !new String(file.toByteArray(), StandardCharsets.ISO_8859_1).startsWith("magnet:"),
                "magnet links are not supported: use a torrent file");
        try {
            Dictionary root = Bencoding.dictionary(file);
            Dictionary info = root.dictionary(INFO);
            checkArgument(
                    info.has(PIECES) || !info.has("meta version"),
                    "torrents of version 2 (BEP 52) are not supported: use one of version 1, or a hybrid one");
            String name = info.text(NAME);
            ImmutableList<FileEntry> files =
                    info.has(FILES) ? files(name, info.list(FILES)) : ImmutableList.of(file(name, info));
            byte[] infoBytes = Bencoding.bytesOf(INFO, file);
            Torrent torrent = new Torrent(
                    Sha1.of(infoBytes, infoBytes.length),
                    files.stream().mapToLong(FileEntry::length).reduce(0, LongMath::saturatedAdd),
                    (int) info.integer(PIECE_LENGTH, 1, PIECE_LENGTH_MAX));
            return new Metainfo(trackers(root), name, files, info.bytes(PIECES), torrent, ignored(root, info));
        } catch (MalformedMessageException e) {
            throw new IllegalArgumentException("not a torrent file: " + e.getMessage(), e);
        }
    }

    /// The single tracker counts only if there are no tiers (BEP 12).
    private static ImmutableList<ImmutableList<String>> trackers(Dictionary torrent) throws MalformedMessageException {
        List<Object> listed =
                new ArrayList<>(torrent.has(ANNOUNCE_LIST) ? torrent.list(ANNOUNCE_LIST) : ImmutableList.of());
        if (listed.stream().allMatch(List.of()::equals)) {
            torrent.find(ANNOUNCE, ByteString.class).ifPresent(listed::add);
        }
        Set<String> known = new HashSet<>();
        ImmutableList.Builder<ImmutableList<String>> tiers = ImmutableList.builder();
        for (Object entry : listed) {
            List<String> tier = new ArrayList<>();
            for (Object tracker : entry instanceof List<?> several ? several : ImmutableList.of(entry)) {
                String url = Dictionary.text(ANNOUNCE, tracker);
                if (!url.isBlank() && known.size() < TRACKERS_MAX && known.add(url)) {
                    tier.add(url);
                }
            }
            if (!tier.isEmpty()) {
                tiers.add(ImmutableList.copyOf(tier));
            }
        }
        return tiers.build();
    }

    private static ImmutableList<String> ignored(Dictionary root, Dictionary info) throws MalformedMessageException {
        ImmutableList.Builder<String> ignored = ImmutableList.builder();
        if (root.has("url-list") || root.has("httpseeds")) {
            ignored.add("web seeds");
        }
        if (info.has(FILES) && info.list(FILES).stream().anyMatch(file -> ((Dictionary) file).has(LINK))) {
            ignored.add("symbolic links");
        }
        return ignored.build();
    }

    private static FileEntry file(String name, Dictionary info) throws MalformedMessageException {
        return new FileEntry(ImmutableList.of(name), info.integer(LENGTH, 0, Long.MAX_VALUE), false);
    }

    private static ImmutableList<FileEntry> files(String name, ImmutableList<?> entries)
            throws MalformedMessageException {
        ImmutableList.Builder<FileEntry> files = ImmutableList.builder();
        for (Object entry : entries) {
            Dictionary file = Dictionary.cast(FILES, entry, Dictionary.class, "a list of dictionaries");
            ImmutableList.Builder<String> path = ImmutableList.<String>builder().add(name);
            for (Object part : file.list(PATH)) {
                path.add(Dictionary.text(PATH, part));
            }
            checkArgument(!file.list(PATH).isEmpty(), "the path of a file is empty");
            boolean isPadding = file.has(ATTRIBUTES) && file.text(ATTRIBUTES).contains("p");
            if (!file.has(LINK)) {
                files.add(new FileEntry(path.build(), file.integer(LENGTH, 0, Long.MAX_VALUE), isPadding));
            }
        }
        return files.build();
    }

    /// Whether a piece has the right hash.
    ///
    /// @param bytes an array that begins with the bytes of the piece
    /// @param length the number of its bytes
    public boolean isPiece(int piece, byte[] bytes, int length) {
        ByteString hash = Sha1.of(bytes, length);
        for (int i = 0; i < Sha1.SIZE; i++) {
            if (hash.at(i) != hashes.at(piece * Sha1.SIZE + i)) {
                return false;
            }
        }
        return true;
    }
}
