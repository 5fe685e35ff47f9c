package dsim.node.disk;

import static dsim.node.Hook.Place.ARGUMENT;
import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.CALL;
import static dsim.node.Hook.Place.ENTRY;
import static dsim.node.Hook.Place.RESULT;
import static dsim.node.Hook.Place.RETURN;
import static java.nio.charset.StandardCharsets.UTF_8;

import dsim.node.Channel;
import dsim.node.Clock;
import dsim.node.Hook;
import dsim.node.PrivateField;
import dsim.node.Reports;
import dsim.node.Scheduler;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Leads the files of {@code java.nio} to the node's disk. All its system calls pass their paths through one method. A call counts
 * as a change unless it is known to read.
 */
public final class NioFiles {

    private static final String CALLS = "sun/nio/fs/UnixNativeDispatcher.";
    private static final String ATTRIBUTES = "sun/nio/fs/UnixFileAttributes.";
    private static final String STORE = "sun/nio/fs/UnixFileStore.";

    /** {@code O_ACCMODE}, which is the same on Linux and macOS. */
    private static final int ACCESS_MODE = 3;

    /** The names that each open directory has left. */
    private static final Map<Long, Iterator<String>> LISTINGS = new HashMap<>();

    private static boolean isReading;
    private static boolean isOpening;
    private static int openFlags;
    private static boolean changesAttributes;

    private NioFiles() {}

    @Hook(
            at = ENTRY,
            of = {
                CALLS + "stat",
                CALLS + "lstat",
                CALLS + "stat2",
                CALLS + "access",
                CALLS + "opendir",
                CALLS + "realpath",
                CALLS + "readlink",
                CALLS + "statvfs"
            })
    public static void beforeReading() {
        isReading = true;
    }

    /** The JDK opens a file for reading to change its times or its mode. */
    @Hook(at = ENTRY, of = "sun/nio/fs/UnixPath.openForAttributeAccess")
    public static void beforeChangingAttributes() {
        changesAttributes = true;
    }

    @Hook(at = ENTRY, of = CALLS + "open")
    public static void beforeOpening(Path path, int flags) {
        isReading = (flags & ACCESS_MODE) == 0 && !changesAttributes;
        isOpening = true;
        openFlags = flags;
        changesAttributes = false;
    }

    @Hook(at = ARGUMENT, of = CALLS + "copyToNativeBuffer")
    public static Path translate(Path path) {
        boolean isChange = !isReading;
        boolean opensToRead = isOpening && isReading;
        isReading = false;
        isOpening = false;
        if (!Disk.isActive()) {
            return path;
        }
        String real = Access.translate(path.toString().isEmpty() ? "." : path.toString(), isChange);
        Access access = Access.latest();
        return Path.of(opensToRead && access != null ? access.toOpen() : real);
    }

    @Hook(at = RESULT, of = CALLS + "open0")
    public static int afterOpening(int descriptor) {
        Access access = Access.latest();
        if (access != null && access.isChange()) {
            FileOutput.onOpen(descriptor, access);
            Syncs.onOpen(descriptor, openFlags);
        } else if (access != null) {
            access.onRead();
        }
        return descriptor;
    }

    @Hook(at = RESULT, of = CALLS + "realpath0")
    public static byte[] realPath(byte[] real) {
        Access access = Access.latest();
        return access == null || !access.isOwn()
                ? real
                : Disk.apply(disk -> disk.absolute(access.given())).toString().getBytes(UTF_8);
    }

    @Hook(
            at = RETURN,
            of = {CALLS + "stat", CALLS + "lstat", CALLS + "stat2"})
    public static void afterStat(Path path, Object attributes) {
        Access access = Access.latest();
        if (access != null && !access.isOwn() && attributes != null) {
            PrivateField.MODIFIED_SECONDS.setLong(attributes, Disk.ORIGINAL_MILLIS / 1000);
            PrivateField.MODIFIED_NANOS.setLong(attributes, 0);
        }
    }

    /** The disk could not tell it from its own links. */
    @Hook(at = ENTRY, of = CALLS + "symlink")
    public static void beforeLinking() {
        if (Disk.isActive()) {
            throw Reports.unsupported("creating a symbolic link");
        }
    }

    /** Reports the time of the last modification for all times of a file. */
    @Hook(
            at = BODY,
            of = {ATTRIBUTES + "lastAccessTime", ATTRIBUTES + "creationTime", ATTRIBUTES + "ctime"},
            withThis = true)
    public static FileTime otherTime(BasicFileAttributes attributes) {
        return attributes.lastModifiedTime();
    }

    @Hook(
            at = BODY,
            of = {STORE + "getTotalSpace", STORE + "getUsableSpace", STORE + "getUnallocatedSpace"},
            firstEdition = 4)
    public static long space() {
        return IoFiles.DISK_BYTES;
    }

    /** Calls that start from the descriptor of a directory have no path that could be translated. */
    @Hook(at = BODY, of = CALLS + "openatSupported")
    public static boolean supportsRelativeCalls() {
        return false;
    }

    @Hook(at = RESULT, of = CALLS + "opendir0")
    public static long afterOpeningDirectory(long handle) {
        Access access = Access.latest();
        if (access != null) {
            String[] names = Disk.apply(
                    disk -> Objects.requireNonNullElse(access.real().toFile().list(), new String[0]));
            LISTINGS.put(handle, Arrays.asList(Access.visible(names)).iterator());
        }
        return handle;
    }

    @Hook(at = CALL, of = CALLS + "readdir")
    public static byte @Nullable [] nextName(long handle) {
        Iterator<String> names = LISTINGS.get(handle);
        return names != null && names.hasNext() ? names.next().getBytes(UTF_8) : null;
    }

    /** Another node may have the lock on a shared disk. Waiting for it in the kernel would stop the simulation. */
    @Hook(at = ENTRY, of = "sun/nio/ch/FileChannelImpl.lock(JJZ", withThis = true)
    public static void beforeLocking(FileChannel file, long position, long size, boolean isShared) throws IOException {
        FileLock lock = file.tryLock(position, size, isShared);
        while (lock == null) {
            Scheduler.await(() -> false, Clock.afterMillis(10));
            lock = file.tryLock(position, size, isShared);
        }
        lock.release();
    }

    @Hook(at = ENTRY, of = "sun/nio/ch/FileChannelImpl.tryLock(JJZ")
    public static void beforeTryingLock() {
        Channel.send("locks");
    }
}
