package dsim.scenarios.cli.output;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import dsim.algorithm.file.UserCache;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/// Remembers which content dsim has written to which path, so that an output that nobody has edited can be replaced
/// without a copy.
///
/// Each output appends one line to a list, so parallel commands need no lock. A full list replaces the list before it.
/// A hash that has been forgotten, or could not be stored, costs only a needless copy.
final class OutputHashes {

    /// The size of a full list, which has about 16,000 lines.
    private static final long LIST_BYTES = 1 << 20;

    private final Path newer;
    private final Path older;
    private final long listBytes;

    /// The hashes that this object was given. They count even if the lists cannot be written.
    private final Set<String> added = new HashSet<>();

    OutputHashes(Path folder, long listBytes) {
        this.newer = folder.resolve("newer.txt");
        this.older = folder.resolve("older.txt");
        this.listBytes = listBytes;
    }

    static OutputHashes ofUser() {
        return new OutputHashes(UserCache.entry("outputs"), LIST_BYTES);
    }

    /// Remembers the content that is about to be written to a real path.
    void add(Path file, ByteSource content) {
        try {
            String hash = hash(file, content);
            added.add(hash);
            MoreFiles.createParentDirectories(newer);
            Files.writeString(newer, hash + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (Files.size(newer) >= listBytes) {
                Files.move(newer, older, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException _) {
            // the next command keeps a copy
        }
    }

    /// Whether dsim is known to have written the present content of the file at a real path.
    boolean contain(Path file) throws IOException {
        String hash = hash(file, MoreFiles.asByteSource(file));
        return added.contains(hash) || isListed(hash, newer) || isListed(hash, older);
    }

    private static boolean isListed(String hash, Path list) {
        try {
            return Files.readString(list, StandardCharsets.ISO_8859_1).contains(hash);
        } catch (IOException _) {
            return false;
        }
    }

    private static String hash(Path file, ByteSource content) throws IOException {
        ByteSource name = ByteSource.wrap((file + "\0").getBytes(StandardCharsets.UTF_8));
        return ByteSource.concat(name, content).hash(Hashing.sha256()).toString();
    }
}
