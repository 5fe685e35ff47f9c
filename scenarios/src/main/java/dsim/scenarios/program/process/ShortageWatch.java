package dsim.scenarios.program.process;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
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
public final class ShortageWatch {

    /// A disk with less room counts as full. A file system may refuse a write before its last block is used.
    private static final long FULL_BYTES = 64 << 10;

    /// The room that a disk needs for a failure to count. A program may have removed the file that did not fit.
    private static final long ROOM_BYTES = 16 << 20;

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

    /// Probes the disk, which costs too much for each step. Then continues as [#requireNone].
    void requireRoom() {
        if (!hasRoom()) {
            FULL_DISKS.incrementAndGet();
        }
        requireNone();
    }

    private boolean hasRoom() {
        return !hasLessThan(ROOM_BYTES) && takesFile();
    }

    /// Whether the temporary folder has room for a run. Ask while no run is active, so that no program is to blame.
    public static boolean hasRoomForRun() {
        try {
            Path probe = Files.createTempDirectory("dsim-probe");
            boolean hasRoom = new ShortageWatch(probe).hasRoom();
            MoreFiles.deleteRecursively(probe, RecursiveDeleteOption.ALLOW_INSECURE);
            return hasRoom;
        } catch (IOException _) {
            return false;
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
            Path probe = Files.createTempFile(directory.toPath(), "probe", "");
            Files.delete(Files.write(probe, new byte[(int) FULL_BYTES]));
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
