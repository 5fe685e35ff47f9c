package dsim.node.disk;

import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.CALL;
import static dsim.node.Hook.Place.ENTRY;
import static dsim.node.Hook.Place.RETURN;

import dsim.node.Channel;
import dsim.node.Clock;
import dsim.node.Hook;
import dsim.node.PrivateField;
import dsim.node.Scheduler;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Tells dsim what the program makes durable. See {@code DurableDisk}. */
public final class Syncs {

    /** The modes of {@link RandomAccessFile}, which are the same on every system. */
    private static final int RWS_OR_RWD = 4 | 8;

    private static final String FILES = "sun/nio/ch/UnixFileDispatcherImpl.";

    /** The inode of each mapping, whose file may be closed by now. */
    private static final Map<FileDescriptor, Object> MAPPED = new WeakHashMap<>();

    /** How many of the next changed paths belong to a renaming. */
    private static int movedPaths;

    private static long truncatingFlags;
    private static long synchronousFlags;

    private Syncs() {}

    private static boolean isOn() {
        return Disk.announcesSyncs && Disk.isActive();
    }

    static Object inode(Path real) {
        return Disk.apply(disk -> Long.toUnsignedString((Long) Files.getAttribute(real, "unix:ino")));
    }

    private static Object inode(int descriptor) {
        return inode(Path.of("/dev/fd/" + descriptor));
    }

    /** dsim answers how many milliseconds the disk is still busy. */
    static void announce(String kind, Object inode) {
        for (long millis; (millis = Long.parseLong(Channel.askAhead("sync", kind, inode))) > 0; ) {
            Scheduler.await(() -> false, Clock.afterMillis(millis));
        }
    }

    /** Announces a real path that the program may create or remove. See {@code ChangedPath}. */
    static void beforeChange(Path real) {
        Channel.sendAhead("changes", movedPaths > 0 ? "MOVE" : "ENTRY", Channel.encode(real.toString()));
        movedPaths = Math.max(0, movedPaths - 1);
    }

    @Hook(
            at = ENTRY,
            of = {"java/io/File.renameTo", "sun/nio/fs/UnixNativeDispatcher.rename"})
    public static void beforeRenaming() {
        if (isOn()) {
            movedPaths = 2;
        }
    }

    @Hook(at = BODY, of = "sun/nio/fs/UnixFileAttributes.nlink", withThis = true)
    public static int visibleLinks(Object attributes) {
        String inode = Long.toUnsignedString(PrivateField.INODE.getLong(attributes));
        return PrivateField.LINKS.getInt(attributes)
                - (isOn() ? Integer.parseInt(Channel.askAhead("hidden-links", inode)) : 0);
    }

    /** Sets the flags of the system call {@code open}, whose numbers differ between Linux and macOS. */
    public static void setFlags(long truncating, long synchronous) {
        truncatingFlags = truncating;
        synchronousFlags = synchronous;
    }

    static void onOpen(int descriptor, int flags) {
        onOpen(descriptor, (flags & truncatingFlags) != 0, (flags & synchronousFlags) != 0);
    }

    private static void onOpen(int descriptor, boolean truncates, boolean writesThrough) {
        if (isOn() && (truncates || writesThrough)) {
            announce(writesThrough ? "OPEN_SYNCHRONOUS" : "TRUNCATED", inode(descriptor));
        }
    }

    @Hook(at = RETURN, of = "java/io/FileOutputStream.open", withThis = true)
    public static void afterOpening(FileOutputStream stream, String path, boolean appends) throws IOException {
        onOpen(PrivateField.DESCRIPTOR_NUMBER.getInt(stream.getFD()), !appends, false);
    }

    @Hook(at = RETURN, of = "java/io/RandomAccessFile.open", withThis = true)
    public static void afterOpening(RandomAccessFile file, String path, int mode) throws IOException {
        onOpen(PrivateField.DESCRIPTOR_NUMBER.getInt(file.getFD()), false, (mode & RWS_OR_RWD) != 0);
    }

    @Hook(at = RETURN, of = FILES + "truncate")
    public static void afterTruncating(FileDescriptor descriptor) {
        if (isOn()) {
            announce("TRUNCATED", inode(PrivateField.DESCRIPTOR_NUMBER.getInt(descriptor)));
        }
    }

    @Hook(at = CALL, of = "java/io/RandomAccessFile.setLength", in = Hook.PROGRAMS, firstEdition = 5)
    public static void setLength(RandomAccessFile file, long length) throws IOException {
        file.setLength(length);
        afterTruncating(file.getFD());
    }

    @Hook(at = ENTRY, of = FILES + "force")
    public static void beforeForce(FileDescriptor descriptor) {
        if (isOn() && descriptor.valid()) {
            announce("SYNC", inode(PrivateField.DESCRIPTOR_NUMBER.getInt(descriptor)));
        }
    }

    @Hook(at = CALL, of = "java/io/FileDescriptor.sync", in = Hook.PROGRAMS)
    public static void sync(FileDescriptor descriptor) throws SyncFailedException {
        beforeForce(descriptor);
        descriptor.sync();
    }

    @Hook(at = BODY, of = FILES + "duplicateForMapping")
    public static FileDescriptor forMapping(FileDescriptor file) {
        FileDescriptor mapping = new FileDescriptor();
        if (isOn()) {
            MAPPED.put(mapping, inode(PrivateField.DESCRIPTOR_NUMBER.getInt(file)));
        }
        return mapping;
    }

    @Hook(at = ENTRY, of = "java/nio/MappedMemoryUtils.force")
    public static void beforeMappedForce(@Nullable FileDescriptor mapping) {
        if (isOn() && MAPPED.containsKey(mapping)) {
            announce("SYNC", MAPPED.get(mapping));
        }
    }
}
