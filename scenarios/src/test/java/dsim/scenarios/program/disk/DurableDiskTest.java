package dsim.scenarios.program.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.program.ProgramObservation.Unsynced;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each test compares the states that 60 seeds leave on the disk with the states that the model allows.
class DurableDiskTest {

    private static final long LOSS = 60_000_000_000L;

    private interface Trial {
        Object outcome(Node node) throws IOException;
    }

    private static final class Node {
        final DurableDisk disk;
        final Path file;
        long now;

        Node(Path top, int seed) throws IOException {
            disk = new DurableDisk(top, StreamKey.of(Seed.of(seed), "disk"));
            file = Files.createDirectories(top.resolve("work")).resolve("file");
        }

        private void announceChanges() {
            disk.beforeChange(
                    new ChangedPath(ChangedPath.Kind.MOVE, file.resolve("..").normalize()));
        }

        void step(long millisBeforeLoss) {
            announceChanges();
            now = LOSS - millisBeforeLoss * 1_000_000;
            disk.beforeStep(now, OptionalLong.of(LOSS));
        }

        long sync(Path path) throws IOException {
            return announce(DurableDisk.Call.SYNC, path);
        }

        long announce(DurableDisk.Call call, Path path) throws IOException {
            announceChanges();
            return disk.announce(now, call, Files.getAttribute(path, "unix:ino").toString());
        }

        List<Unsynced> losePower() {
            announceChanges();
            return disk.losePower(LOSS, Instant.EPOCH);
        }
    }

    private static Set<Object> outcomes(Path directory, Trial trial) throws IOException {
        Set<Object> outcomes = new HashSet<>();
        for (int seed = 1; seed <= 60; seed++) {
            outcomes.add(trial.outcome(new Node(directory.resolve("n" + seed), seed)));
        }
        return outcomes;
    }

    @Test
    void anAppendIsTornAtASectorAndItsLostBytesAreCounted(@TempDir Path directory) throws IOException {
        Trial trial = node -> {
            node.step(280);
            node.sync(Files.writeString(node.file, "a".repeat(100)));
            Files.writeString(node.file, "b".repeat(824), APPEND);
            return node.losePower().getFirst().bytes() + " lost, " + Files.size(node.file) + " left";
        };

        assertThat(outcomes(directory, trial))
                .containsOnly("824 lost, 100 left", "412 lost, 512 left", "0 lost, 924 left");
    }

    @Test
    void aSyncedReplacementIsOldOrNewUntilTheJournalCommits(@TempDir Path directory) throws IOException {
        assertThat(outcomes(directory.resolve("late"), node -> replace(node, 280)))
                .containsOnly("old", "new");
        assertThat(outcomes(directory.resolve("early"), node -> replace(node, 5_001)))
                .containsOnly("new");
    }

    private static String replace(Node node, long millisBeforeLoss) throws IOException {
        Files.writeString(node.file, "old");
        node.step(millisBeforeLoss);
        Path next = Files.writeString(node.file.resolveSibling("next"), "new");
        node.sync(next);
        Files.move(next, node.file, StandardCopyOption.ATOMIC_MOVE);
        node.losePower();
        return Files.readString(node.file);
    }

    @Test
    void truncatedBytesNeverFollowNewBytesAndNeverReturnAfterACommit(@TempDir Path directory) throws IOException {
        assertThat(outcomes(directory.resolve("late"), node -> rewriteTail(node, 280)))
                .containsOnly("a 900", "a 100", "ab 512", "ab 900");
        assertThat(outcomes(directory.resolve("early"), node -> rewriteTail(node, 5_001)))
                .containsOnly("a 100", "ab 512", "ab 900");
    }

    /// Returns the letters that survive, without their repetitions, and the length of the file.
    private static String rewriteTail(Node node, long millisBeforeLoss) throws IOException {
        Files.writeString(node.file, "a".repeat(900));
        node.step(millisBeforeLoss);
        node.announce(DurableDisk.Call.TRUNCATED, Files.writeString(node.file, "a".repeat(100)));
        Files.writeString(node.file, "b".repeat(800), APPEND);
        node.losePower();
        return Files.readString(node.file).replaceAll("a+", "a").replaceAll("b+", "b") + " " + Files.size(node.file);
    }

    @Test
    void oldDataAndTheResolverFilesAreSafe(@TempDir Path directory) throws IOException {
        Trial trial = node -> {
            node.step(30_001);
            Files.writeString(node.file, "old ");
            node.step(280);
            Path hosts =
                    Files.createDirectory(node.file.resolveSibling("../etc")).resolve("hosts");
            Files.writeString(hosts, "names");
            assertThat(node.losePower()).containsExactly(Unsynced.NOTHING);
            return Files.readString(node.file) + Files.readString(hosts);
        };

        assertThat(outcomes(directory, trial)).containsOnly("old names");
    }

    @Test
    @Tag("proof")
    void aLargeLogLosesOnlyTheWriteWhoseSyncWasRunning(@TempDir Path directory) throws IOException {
        Trial trial = node -> {
            try (RandomAccessFile log = new RandomAccessFile(node.file.toFile(), "rw")) {
                log.setLength(2 << 20);
                int written = 0;
                boolean isSynced = true;
                for (int millis = 2000; millis > 0 && isSynced; millis -= 100) {
                    node.step(millis);
                    log.seek(0);
                    log.write(++written);
                    isSynced = node.sync(node.file) == 0;
                }
                node.losePower();
                log.seek(0);
                return (isSynced ? "synced, " : "running, ") + (written - log.read()) + " lost";
            }
        };

        assertThat(outcomes(directory, trial)).containsOnly("synced, 0 lost", "running, 0 lost", "running, 1 lost");
    }
}
