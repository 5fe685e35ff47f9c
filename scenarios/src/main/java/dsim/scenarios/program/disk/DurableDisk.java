package dsim.scenarios.program.disk;

import com.google.common.collect.EvictingQueue;
import dsim.random.Rng;
import dsim.random.StreamKey;
import dsim.scenarios.program.ProgramObservation.Unsynced;
import dsim.scenarios.program.disk.DurableFile.Kept;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/// The state of one node's disk that would survive a power loss. `docs/power-loss.md` describes the model.
///
/// Programs write real files, and their runtimes only announce the syncs and the paths that they change. This class
/// copies a file at its sync, and rewrites the real files at the loss. The time of the next loss is known, so nothing
/// is copied before the kernel's last write-back.
///
/// Half of the power losses destroy all data that is not yet safe on the disk. They also undo any creation, renaming or
/// truncation of a file that is not yet safe. But dsim does not undo these three operations if the program has removed
/// a file since the last sync, or if it uses synchronous writes.
///
/// In the other half of the power losses, dsim does not undo the creation, renaming or truncation of any file. Each
/// file keeps all of its unsynced writes, none of them, or the part before some multiple of 512 bytes. The last case is
/// called a torn write. Opening a file with the mode `w` truncates it, so a file that you overwrite in this way can end
/// up empty.
///
/// The number of lost bytes in a report includes both appended and overwritten bytes. A byte that was overwritten with
/// the same value does not count.
///
/// If the power loss aims at a role such as `leader`, or at a random node, dsim does not know beforehand which node
/// will lose power. Then the slow syncs also happen on the nodes that keep their power.
///
/// In a program with several threads, dsim never cuts the power while SQLite is syncing.
///
/// dsim may fail to notice that a file was shortened by native code, by `mmap.resize` or by a subclass of
/// `RandomAccessFile`. If the shortened file has not reached the disk yet, a power loss can bring the removed bytes
/// back.
///
/// The kernel's last write-back happens between 0.3 and 30 s before the power loss.
public final class DurableDisk implements AutoCloseable {

    /// The calls that a runtime announces.
    public enum Call {
        /// A sync of a file or directory, during which the power may fail.
        SYNC,
        /// A sync whose caller cannot wait, or the copying of a user's file to the node's disk.
        SYNC_AT_ONCE,
        SYNC_ALL,
        OPEN_SYNCHRONOUS,
        /// A file has just been truncated, or opened with truncation.
        TRUNCATED
    }

    private static final long MILLI = 1_000_000;
    private static final long NEVER = -1;

    /// Linux writes changed data back after this time.
    private static final long WRITE_BACK_NANOS = 30_000 * MILLI;

    /// The journal of ext4 commits changed names after this time.
    private static final long COMMIT_NANOS = 5_000 * MILLI;

    /// A sync that begins so shortly before the loss may still be running when the power fails.
    static final long STALL_NANOS = 250 * MILLI;

    private final Path top;
    private final StreamKey key;
    private final SafeNames names;

    /// The paths that may have changed since the names were last made safe.
    private final Set<ChangedPath> changed = new LinkedHashSet<>();

    /// The paths of the latest operation. If it first has to copy a user's file, it happens only after the sync of that
    /// copy.
    private final Queue<ChangedPath> latest = EvictingQueue.create(2);

    private final Set<DurableFile> truncated = new LinkedHashSet<>();
    private final Set<DurableFile> owingCopy = new LinkedHashSet<>();

    /// The time of the power loss whose last write-back has happened.
    private long lossAt = NEVER;

    private long previousStepAt;
    private int lateSyncs;

    public DurableDisk(Path top, StreamKey key) {
        this.top = top;
        this.key = key;
        this.names = new SafeNames(top);
    }

    /// Catches up with the work of the kernel. This is early enough, because files change only in the steps of the
    /// program.
    public void beforeStep(long now, OptionalLong nextLoss) {
        long next = nextLoss.orElse(lossAt);
        try {
            if (next != lossAt && now >= lastWriteBack(next)) {
                lossAt = next;
                lateSyncs = 0;
                syncAll(now);
            } else if (now <= lossAt) {
                boolean commits = previousStepAt < lossAt - COMMIT_NANOS && now >= lossAt - COMMIT_NANOS;
                for (DurableFile file : owingCopy) {
                    commits |= file.copyIfDue(lossAt - now);
                }
                owingCopy.removeIf(file -> !file.owesCopy());
                if (commits) {
                    syncNames();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        previousStepAt = now;
    }

    private long lastWriteBack(long loss) {
        Rng random = new Rng(key.with(loss).with("write-back"));
        return loss - (long) (WRITE_BACK_NANOS * (random.chance(0.5) ? 1 : StrictMath.pow(0.01, random.nextDouble())));
    }

    public void beforeChange(ChangedPath change) {
        if (!names.safe().isEmpty()
                || change.kind() == ChangedPath.Kind.DATABASE) { // the first commit lists everything
            changed.add(change);
        }
        latest.add(change);
    }

    /// How many of the hard links to a file belong to its [DurableFile].
    public int hiddenLinks(String inode) {
        return names.file(inode).isPresent() ? 1 : 0;
    }

    /// Returns 0 if the call is done, or else the milliseconds after which the program has to announce it again.
    public long announce(long now, Call call, String inode) {
        long left = lossAt - now;
        if (left < 0 && call != Call.OPEN_SYNCHRONOUS) {
            return 0;
        } else if (call == Call.SYNC && left <= STALL_NANOS && key.at(lossAt, lateSyncs++, 0) % 3 == 0) {
            return left / MILLI + 1;
        }
        try {
            if (call == Call.SYNC_ALL) {
                syncAll(now);
                return 0;
            } else if (call != Call.TRUNCATED) {
                syncNames();
            }
            if (call == Call.SYNC_AT_ONCE) {
                changed.addAll(latest);
            }
            DurableFile file = names.file(inode).orElse(null);
            if (file != null) {
                switch (call) {
                    case TRUNCATED -> {
                        file.onTruncated();
                        truncated.add(file);
                    }
                    case OPEN_SYNCHRONOUS -> file.writesThrough = true;
                    default -> sync(file, left);
                }
            }
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void syncAll(long now) throws IOException {
        syncNames();
        for (DurableFile file : names.files()) {
            sync(file, lossAt - now);
        }
    }

    private void sync(DurableFile file, long leftNanos) throws IOException {
        file.sync(leftNanos);
        if (file.owesCopy()) {
            owingCopy.add(file);
        }
    }

    /// Makes the names and truncations of all files safe, as a commit of the journal of ext4 does.
    private void syncNames() throws IOException {
        names.commit(changed);
        changed.removeIf(change -> change.kind() != ChangedPath.Kind.DATABASE);
        truncated.forEach(DurableFile::commitTruncation);
        truncated.clear();
    }

    /// Changes the real files to a state that the disk may have had, and returns the losses, or [Unsynced#NOTHING].
    ///
    /// @param clock the time on the node's clock, which the changed files get in place of the real time
    public List<Unsynced> losePower(long now, Instant clock) {
        beforeStep(now, OptionalLong.empty());
        try {
            List<Unsynced> losses = now == lossAt ? loseUnsynced(FileTime.from(clock)) : List.of();
            return losses.isEmpty() ? List.of(Unsynced.NOTHING) : losses;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            close();
        }
    }

    private List<Unsynced> loseUnsynced(FileTime time) throws IOException {
        Rng random = new Rng(key.with(lossAt));
        boolean losesAll = random.chance(0.5);
        NavigableMap<Path, DiskEntry> present = names.present();
        boolean keepsNames = !losesAll || !mayUndo(present);
        Map<DurableFile, Unsynced> damaged = new LinkedHashMap<>();
        for (Map.Entry<Path, DiskEntry> entry : (keepsNames ? present : names.safe()).entrySet()) {
            if (entry.getValue() instanceof DurableFile file && !damaged.containsKey(file)) {
                Kept kept = losesAll ? Kept.NONE : random.pick(List.of(Kept.values()));
                if (keepsNames) {
                    file.commitTruncation();
                }
                file.lose(nameOf(entry.getKey()), kept, random).ifPresent(loss -> damaged.put(file, loss));
            }
        }
        for (Map.Entry<Path, DiskEntry> entry : present.entrySet()) {
            if (entry.getValue() instanceof DurableFile file && damaged.containsKey(file)) {
                Files.setLastModifiedTime(entry.getKey(), time);
            }
        }
        List<Unsynced> losses = new ArrayList<>(damaged.values());
        if (!keepsNames) {
            losses.addAll(removeNewNames(present, time));
            restoreOldNames(present, time);
        }
        return losses;
    }

    /// Whether the changes of names since the last sync may be undone. A synchronous write may have committed them. The
    /// removal of a file counts as a commit too, or else SQLite would lose its last transaction, as it really can with
    /// `synchronous=FULL`.
    private boolean mayUndo(Map<Path, DiskEntry> present) {
        Set<DiskEntry> existing = new HashSet<>(present.values());
        Set<DiskEntry> earlier = new HashSet<>(names.safe().values());
        return names.files().stream().noneMatch(DurableFile::isAllSafe)
                && names.safe().entrySet().stream()
                        .filter(old -> old.getValue() instanceof DurableFile && !existing.contains(old.getValue()))
                        .allMatch(gone -> earlier.contains(present.get(gone.getKey())));
    }

    private List<Unsynced> removeNewNames(NavigableMap<Path, DiskEntry> present, FileTime time) throws IOException {
        List<Unsynced> losses = new ArrayList<>();
        for (Map.Entry<Path, DiskEntry> entry : present.descendingMap().entrySet()) {
            Path path = entry.getKey();
            boolean isNew = !names.safe().containsKey(path);
            if (!entry.getValue().equals(names.safe().get(path))) {
                Files.delete(path);
                Files.setLastModifiedTime(path.getParent(), time);
                if (entry.getValue() instanceof DurableFile) {
                    Unsynced.Effect effect =
                            isNew ? Unsynced.Effect.CREATION_UNDONE : Unsynced.Effect.REPLACEMENT_UNDONE;
                    losses.add(new Unsynced(effect, nameOf(path), 0));
                }
            }
        }
        return losses;
    }

    private void restoreOldNames(Map<Path, DiskEntry> present, FileTime time) throws IOException {
        Map<DiskEntry, Path> linkable = new HashMap<>();
        Map<Path, DiskEntry> missing = new TreeMap<>();
        names.safe().forEach((path, entry) -> {
            if (entry.equals(present.get(path))) {
                linkable.put(entry, path);
            } else {
                missing.put(path, entry);
            }
        });
        for (Map.Entry<Path, DiskEntry> entry : missing.entrySet()) {
            Path path = entry.getKey();
            if (entry.getValue() instanceof DiskEntry.Link link) {
                Files.createSymbolicLink(path, link.target());
            } else if (entry.getValue() instanceof DurableFile file) {
                Path otherName = linkable.putIfAbsent(file, path);
                if (otherName == null) {
                    file.recreate(path);
                } else {
                    Files.createLink(path, otherName);
                }
                Files.setLastModifiedTime(path, time);
            } else {
                Files.setLastModifiedTime(Files.createDirectory(path), time);
            }
            Files.setLastModifiedTime(path.getParent(), time);
        }
    }

    /// A file outside the working directory is named without its folders, which can differ between machines.
    private String nameOf(Path path) {
        Path work = top.resolve("work");
        return String.valueOf(path.startsWith(work) ? work.relativize(path) : path.getFileName());
    }

    @Override
    public void close() {
        names.clear();
        changed.clear();
        truncated.clear();
        owingCopy.clear();
        lossAt = NEVER;
    }
}
