package dsim.scenarios.program.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dsim.random.Rng;
import dsim.scenarios.program.ProgramObservation.Unsynced;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;

/// One file of a [DurableDisk], under any name, with the content that is safe. The file gets a hard link that the
/// runtimes hide from the program, so that it can be read after its removal, and so that no other file gets its inode
/// number.
final class DurableFile implements DiskEntry {

    /// The part of its unsynced changes that a file keeps.
    enum Kept {
        NONE,
        SOME,
        ALL
    }

    /// Copying a file of this size takes less than a millisecond.
    private static final long SMALL_BYTES = 1 << 20;

    final String inode;
    private final Path link;
    private final Set<PosixFilePermission> permissions;
    private FileContent safe = FileContent.EMPTY;

    /// The time that was left until the power loss when the content was copied.
    private long leftAtCopy = Long.MAX_VALUE;

    /// Whether a sync still has to be copied. Until then, the whole file counts as safe.
    private boolean owesCopy;

    /// The shortest length to which the file was truncated since it was copied.
    private long truncatedTo = Long.MAX_VALUE;

    /// Whether each write is synced, as with `O_SYNC`.
    boolean writesThrough;

    DurableFile(Path path, String inode, Path top) throws IOException {
        this.inode = inode;
        this.permissions = Files.getPosixFilePermissions(path);
        this.link = Files.createLink(top.resolve("durable-" + inode), path);
    }

    /// Opens the file, whatever permissions the program has given it.
    private FileChannel open() throws IOException {
        try {
            return FileChannel.open(link, READ, WRITE, NOFOLLOW_LINKS);
        } catch (AccessDeniedException _) {
            Set<PosixFilePermission> present = Files.getPosixFilePermissions(link);
            Files.setPosixFilePermissions(link, PosixFilePermissions.fromString("rw-------"));
            FileChannel file = FileChannel.open(link, READ, WRITE, NOFOLLOW_LINKS);
            Files.setPosixFilePermissions(link, present);
            return file;
        }
    }

    private FileContent read() throws IOException {
        try (FileChannel file = open()) {
            return FileContent.of(file);
        }
    }

    boolean owesCopy() {
        return owesCopy;
    }

    void sync(long leftNanos) throws IOException {
        owesCopy = true;
        copyIfDue(leftNanos);
    }

    /// Copies the content after a sync, and returns whether it has done so. Only the last sync before the power loss
    /// matters, so a large file is not copied again until half of the remaining time has passed, or the loss is
    /// imminent. A late copy can only save more data, as an early write-back of the kernel would.
    boolean copyIfDue(long leftNanos) throws IOException {
        boolean isDue = owesCopy
                && (leftNanos <= Math.max(DurableDisk.STALL_NANOS, leftAtCopy / 2) || Files.size(link) <= SMALL_BYTES);
        if (isDue) {
            safe = read();
            leftAtCopy = leftNanos;
            owesCopy = false;
            truncatedTo = Long.MAX_VALUE;
        }
        return isDue;
    }

    void onTruncated() throws IOException {
        truncatedTo = Math.min(truncatedTo, Files.size(link));
    }

    /// Makes sure that the bytes that were cut off never return.
    void commitTruncation() {
        if (truncatedTo < safe.size()) {
            safe = safe.prefix(truncatedTo);
        }
    }

    boolean isAllSafe() {
        return writesThrough || owesCopy;
    }

    /// Takes unsynced changes out of the real file, and returns the loss if there is one.
    Optional<Unsynced> lose(String name, Kept kept, Rng random) throws IOException {
        if (kept == Kept.ALL || isAllSafe()) {
            return Optional.empty();
        }
        FileContent written = read();
        NavigableMap<Long, Integer> changes = written.changesSince(safe);
        if (changes.isEmpty() && written.size() == safe.size()) {
            return Optional.empty();
        }
        boolean isTorn = kept == Kept.SOME && !changes.isEmpty() && written.size() >= safe.size();
        long from = isTorn ? List.copyOf(changes.keySet()).get(random.below(changes.size())) : 0;
        try (FileChannel file = open()) {
            safe.writeTo(file, from);
        }
        long bytes = changes.tailMap(from).values().stream()
                .mapToLong(Integer::longValue)
                .sum();
        Unsynced.Effect effect = Files.size(link) == 0 ? Unsynced.Effect.EMPTIED : Unsynced.Effect.BYTES_LOST;
        return Optional.of(new Unsynced(bytes == 0 ? Unsynced.Effect.RESIZING_UNDONE : effect, name, bytes));
    }

    /// Creates the file again after it has lost all its names.
    void recreate(Path path) throws IOException {
        try (FileChannel copy = FileChannel.open(Files.createFile(path), WRITE)) {
            read().writeTo(copy, 0);
        }
        Files.setPosixFilePermissions(path, permissions);
    }

    void close() {
        owesCopy = false;
        try {
            Files.deleteIfExists(link);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
