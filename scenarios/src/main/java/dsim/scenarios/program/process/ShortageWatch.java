package dsim.scenarios.program.process;

import dsim.scenarios.program.Shortage;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/// Notices whether the real machine has lacked something during one run.
///
/// A program may catch the error of a full disk, or meet it in native code. So the disk itself is checked after each
/// step, in the same way for all languages.
final class ShortageWatch {

    /// A disk with less room counts as full. A file system may refuse a write before its last block is used.
    private static final long FULL_BYTES = 64 << 10;

    /// The largest file of the simulated machine.
    private static final long FILE_BYTES_MAX = 1 << 30;

    /// How often any run has found the disk full. That run then frees its files, perhaps before others have looked.
    private static final AtomicLong FULL_DISKS = new AtomicLong();

    private static final String KILLS = "oom_kill ";

    private final File directory;
    private final long fullDisksBefore = FULL_DISKS.get();
    private final String killsBefore = killsForMemory();
    private Optional<Shortage> found = Optional.empty();

    /// Begins to watch.
    ///
    /// @param directory contains the disks of the nodes
    ShortageWatch(Path directory) {
        this.directory = directory.toFile();
    }

    /// The line in which Linux counts the processes that it has killed for lack of memory; empty on other systems.
    private static String killsForMemory() {
        try (Stream<String> lines = Files.lines(Path.of("/proc/vmstat"))) {
            return lines.filter(line -> line.startsWith(KILLS)).findFirst().orElse("");
        } catch (IOException | UncheckedIOException _) {
            return "";
        }
    }

    void note(Shortage shortage) {
        found = found.or(() -> Optional.of(shortage));
    }

    /// Reads a line or an exception of a program, which may have removed its incomplete file within the same step. A
    /// program can say anything, so its words count only if the disk has no room for another file of the largest size.
    void onWords(String text) {
        boolean isOfDisk = text.contains("No space left on device") || text.contains("Disk quota exceeded");
        if (isOfDisk && (hasLessThan(FILE_BYTES_MAX) || !takesFile())) {
            note(Shortage.DISK);
        }
    }

    /// Notes that a process has ended without a word.
    void onKilled() {
        if (!killsForMemory().equals(killsBefore)) {
            note(Shortage.MEMORY);
        }
    }

    /// Some file systems report no sizes at all.
    private boolean hasLessThan(long bytes) {
        return directory.getUsableSpace() < bytes && directory.getTotalSpace() > 0;
    }

    /// A quota or a lack of inodes does not show in the free space.
    private boolean takesFile() {
        try {
            Files.write(directory.toPath().resolve("room"), new byte[(int) FULL_BYTES]);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Throws a [dsim.scenarios.program.DisturbedException] if the machine has lacked something since the run began.
    void requireNone() {
        if (hasLessThan(FULL_BYTES)) {
            FULL_DISKS.incrementAndGet();
        }
        if (FULL_DISKS.get() != fullDisksBefore) {
            note(Shortage.DISK);
        }
        if (found.isPresent()) {
            throw found.get().exception();
        }
    }
}
