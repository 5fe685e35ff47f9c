package dsim.node.net;

import dsim.node.BusyLoops;
import dsim.node.PrivateField;
import dsim.node.Scheduler;
import java.io.FileDescriptor;
import java.net.SocketException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The simulated object behind the number of a file descriptor. The numbers are higher than the descriptors of real files. */
abstract class Descriptor {

    /** The value that the JDK's system calls return for {@code EAGAIN}. */
    static final int WOULD_BLOCK = -2;

    /** The value that the JDK's system calls return for {@code EINTR}. The JDK then finds that another thread has closed the socket. */
    static final int INTERRUPTED = -3;

    /** The default hard limit of Linux, to which a JVM raises its own. */
    private static final int OPEN_MAX = 4096;

    private static final Map<Integer, Descriptor> OPEN = new HashMap<>();
    private static int lastNumber = 1 << 24;

    boolean isBlocking = true;

    /** Whether the JDK has begun to close it, which wakes the threads that wait for it. */
    boolean isClosing;

    abstract boolean isReadable();

    abstract boolean isWritable();

    /** Returns a new number for this. */
    final int open() throws SocketException {
        requireRoom();
        OPEN.put(++lastNumber, this);
        return lastNumber;
    }

    static void requireRoom() throws SocketException {
        if (OPEN.size() >= OPEN_MAX) {
            throw new SocketException("Too many open files");
        }
    }

    static @Nullable Descriptor find(int number) {
        return OPEN.get(number);
    }

    static @Nullable Descriptor remove(int number) {
        return OPEN.remove(number);
    }

    static <D extends Descriptor> D of(FileDescriptor descriptor, Class<D> type) throws SocketException {
        Descriptor found = find(PrivateField.DESCRIPTOR_NUMBER.getInt(descriptor));
        if (!type.isInstance(found)) {
            throw new SocketException("Bad file descriptor");
        }
        return type.cast(found);
    }

    /** Waits for a condition, if calls block. Returns 0 if it is true, and otherwise what the system call returns. */
    final int await(BooleanSupplier condition) {
        if (isBlocking) {
            Scheduler.await(() -> isClosing || condition.getAsBoolean(), Scheduler.NEVER);
        } else if (!condition.getAsBoolean()) {
            BusyLoops.onPoll();
            return WOULD_BLOCK;
        }
        return isClosing ? INTERRUPTED : 0;
    }
}
