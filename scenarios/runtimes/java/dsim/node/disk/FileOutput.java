package dsim.node.disk;

import static dsim.node.Hook.Place.ENTRY;
import static dsim.node.Hook.Place.RETURN;

import dsim.node.Behaviour;
import dsim.node.Channel;
import dsim.node.Edition;
import dsim.node.Hook;
import dsim.node.Lines;
import dsim.node.NativeBytes;
import dsim.node.PrivateField;
import dsim.node.Reports;
import dsim.node.Terminal;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Watches what the program writes to files. dsim sees the lines of text files too, since some programs write only to a log. */
public final class FileOutput {

    private static final String STREAM = "java/io/FileOutputStream.";

    /** The open files, by the number of their descriptor. The entry of a closed file is replaced when the number is used again. */
    private static final Map<Integer, FileOutput> FILES = new TreeMap<>();

    private final Access access;
    private final Lines lines;

    /** Whether the file contains text; null until the first write. */
    private @Nullable Boolean isText;

    private FileOutput(Access access) {
        this.access = access;
        this.lines = new Lines(access.name());
    }

    static void onOpen(int descriptor, Access access) {
        FILES.put(descriptor, new FileOutput(access));
        if (access.isOwn() && Edition.has(Behaviour.COPIES_AT_ONE_MOMENT)) {
            Channel.send("opened", Reports.portable(access.name()));
        }
    }

    /** Reports the lines that have no end. */
    public static void endLines() {
        FILES.values().forEach(file -> file.lines.endLine());
    }

    private static void onOpen(FileDescriptor descriptor) {
        Access access = Access.latest();
        if (access != null) {
            onOpen(PrivateField.DESCRIPTOR_NUMBER.getInt(descriptor), access);
        }
    }

    @Hook(at = RETURN, of = STREAM + "open", withThis = true)
    public static void afterOpening(FileOutputStream stream) throws IOException {
        onOpen(stream.getFD());
    }

    @Hook(at = RETURN, of = "java/io/RandomAccessFile.open", withThis = true)
    public static void afterOpening(RandomAccessFile file) throws IOException {
        onOpen(file.getFD());
    }

    @Hook(at = ENTRY, of = "java/io/FileDescriptor.close", withThis = true)
    public static void beforeClosing(FileDescriptor descriptor) {
        FileOutput file = Disk.isActive() ? FILES.remove(PrivateField.DESCRIPTOR_NUMBER.getInt(descriptor)) : null;
        if (file != null) {
            file.lines.endLine();
            Disk.onChange(file.access.real());
        }
    }

    @Hook(at = RETURN, of = STREAM + "write(I)", withThis = true)
    public static void afterWriting(FileOutputStream stream, int value) throws IOException {
        afterWriting(stream, new byte[] {(byte) value});
    }

    @Hook(at = RETURN, of = STREAM + "write([B)", withThis = true)
    public static void afterWriting(FileOutputStream stream, byte[] bytes) throws IOException {
        afterWriting(stream, bytes, 0, bytes.length);
    }

    @Hook(at = RETURN, of = STREAM + "write([BII)", withThis = true)
    public static void afterWriting(FileOutputStream stream, byte[] bytes, int offset, int length) throws IOException {
        if (Disk.isActive()) {
            onWrite(stream.getFD(), bytes, offset, length);
        }
    }

    /** A channel writes all bytes to a file at once. */
    @Hook(at = ENTRY, of = "sun/nio/ch/UnixFileDispatcherImpl.write")
    public static void beforeWriting(FileDescriptor descriptor, long address, int length) {
        if (Disk.isActive()) {
            onWrite(descriptor, NativeBytes.read(address, length), 0, length);
        }
    }

    private static void onWrite(FileDescriptor descriptor, byte[] bytes, int offset, int length) {
        if (descriptor == FileDescriptor.out || descriptor == FileDescriptor.err) {
            Terminal.SCREEN.write(bytes, offset, length);
            return;
        }
        FileOutput file = FILES.get(PrivateField.DESCRIPTOR_NUMBER.getInt(descriptor));
        if (file != null && file.access.isOwn() && length > 0) {
            Disk.onChange(file.access.real());
            if (file.isText == null) {
                file.isText = bytes[offset + length - 1] == '\n' || isWrittenAsText();
            }
            file.isText &= !hasControlBytes(bytes, offset, length);
            if (file.isText) {
                file.lines.write(bytes, offset, length);
            }
        }
    }

    /** Bytes that are only copied, as in a file transfer, are no lines of the program. */
    private static boolean isWrittenAsText() {
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            String type = frame.getClassName();
            if (type.equals("sun.nio.cs.StreamEncoder")
                    || type.equals("java.io.PrintStream")
                    || frame.getMethodName().equals("writeString")) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasControlBytes(byte[] bytes, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            if (bytes[i] >= 0 && bytes[i] < '\t') {
                return true;
            }
        }
        return false;
    }
}
