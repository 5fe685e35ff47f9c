package dsim.scenarios.program.jvm;

import com.google.common.base.Strings;
import com.google.common.util.concurrent.Striped;
import dsim.scenarios.program.process.Directories;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.Lock;

/**
 * The directories with rewritten classes. Each appears whole or not at all, also if several commands need it at once, and goes
 * after a month without use. Thread safe.
 */
final class Cache {

    private static final Duration UNUSED_MAX = Duration.ofDays(30);

    /** A process can lock a file only once. */
    private static final Striped<Lock> LOCKS = Striped.lock(64);

    private final Path root;

    /** Fills a new directory. */
    interface Builder {
        void build(Path directory) throws IOException;
    }

    Cache(Path root) throws IOException {
        this.root = Files.createDirectories(root).toRealPath();
    }

    /** The cache of the user. */
    static Cache open() throws IOException {
        String caches = Strings.nullToEmpty(System.getenv("XDG_CACHE_HOME"));
        Path root = (caches.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(caches))
                .resolve("dsim/java");
        try {
            return new Cache(root);
        } catch (IOException e) {
            throw new IOException("'" + root + "' cannot be written; XDG_CACHE_HOME selects another cache", e);
        }
    }

    Path root() {
        return root;
    }

    /** The directory with a name, which has to follow from all that the builder reads. */
    Path get(String name, Builder builder) throws IOException {
        Path entry = root.resolve(name);
        if (!Files.isDirectory(entry)) {
            Lock lock = LOCKS.get(entry);
            lock.lock();
            try (FileChannel file = FileChannel.open(
                    root.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.lock(); // until the file is closed
                if (!Files.isDirectory(entry)) {
                    build(entry, builder);
                }
            } finally {
                lock.unlock();
            }
        }
        entry.toFile().setLastModified(System.currentTimeMillis());
        return entry;
    }

    private void build(Path entry, Builder builder) throws IOException {
        removeUnused();
        Path draft = Files.createTempDirectory(root, "draft-");
        try {
            builder.build(draft);
            Files.move(draft, entry, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Directories.remove(draft);
        }
    }

    /** An entry is renamed first, so that no command finds a part of it. */
    private void removeUnused() {
        long oldest = System.currentTimeMillis() - UNUSED_MAX.toMillis();
        for (File entry : Objects.requireNonNullElse(root.toFile().listFiles(), new File[0])) {
            File removed = new File(entry + ".removed");
            if (entry.lastModified() < oldest && entry.renameTo(removed)) {
                Directories.remove(removed.toPath());
            }
        }
    }
}
