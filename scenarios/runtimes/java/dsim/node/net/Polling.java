package dsim.node.net;

import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.CALL;

import dsim.node.BusyLoops;
import dsim.node.Clock;
import dsim.node.Hook;
import dsim.node.Scheduler;
import dsim.node.Switches;
import dsim.node.Unsafe;
import java.io.FileDescriptor;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The system call {@code poll}: for one socket with a timeout, and for a selector, with the pipe that wakes it up. */
public final class Polling {

    private static final String SELECTOR = "sun/nio/ch/PollSelectorImpl";
    private static final int POLLIN = 1;
    private static final int POLLOUT = 4;

    /** A {@code struct pollfd} has a descriptor, the events that are wanted, and those that have occurred. */
    private static final int ENTRY_BYTES = 8;

    private static final int WANTED_OFFSET = 4;
    private static final int OCCURRED_OFFSET = 6;

    /** Both ends of the pipe. */
    private static final class Alarm extends Descriptor {
        boolean isSet;

        @Override
        boolean isReadable() {
            return isSet;
        }

        @Override
        boolean isWritable() {
            return true;
        }
    }

    private Polling() {}

    /** A timeout of 0 does not wait, and a negative one waits for ever. */
    static void await(BooleanSupplier condition, long timeoutMillis) {
        if (timeoutMillis == 0 || condition.getAsBoolean()) {
            BusyLoops.onPoll();
        }
        if (timeoutMillis != 0) {
            Scheduler.await(condition, timeoutMillis < 0 ? Scheduler.NEVER : Clock.afterMillis(timeoutMillis));
        }
    }

    static int events(@Nullable Descriptor descriptor, int wanted) {
        if (descriptor == null || descriptor.isClosing) {
            return wanted;
        }
        return wanted & ((descriptor.isReadable() ? POLLIN : 0) | (descriptor.isWritable() ? POLLOUT : 0));
    }

    /** A timeout of 0 lasts a millisecond, so that time passes for a caller that polls in a loop. */
    @Hook(at = BODY, of = "sun/nio/ch/Net.poll(Ljava/io/FileDescriptor;IJ")
    public static int poll(FileDescriptor socket, int wanted, long timeoutMillis) throws IOException {
        Descriptor descriptor = Descriptor.of(socket, Descriptor.class);
        await(() -> events(descriptor, wanted) != 0, timeoutMillis == 0 ? 1 : timeoutMillis);
        return events(descriptor, wanted);
    }

    @Hook(at = BODY, of = SELECTOR + ".poll")
    public static int select(long entries, int count, int timeoutMillis) {
        Switches.onSelect();
        await(() -> update(entries, count) > 0, timeoutMillis);
        return update(entries, count);
    }

    /** Stores the events that have occurred, and returns how many descriptors have any. */
    private static int update(long entries, int count) {
        Unsafe memory = Unsafe.getUnsafe();
        int ready = 0;
        for (int i = 0; i < count; i++) {
            long entry = entries + (long) i * ENTRY_BYTES;
            int events = events(Descriptor.find(memory.getInt(entry)), memory.getShort(entry + WANTED_OFFSET));
            memory.putShort(entry + OCCURRED_OFFSET, (short) events);
            ready += events == 0 ? 0 : 1;
        }
        return ready;
    }

    /** The numbers of both ends. */
    @Hook(at = BODY, of = "sun/nio/ch/IOUtil.makePipe")
    public static long openAlarm() throws IOException {
        Alarm alarm = new Alarm();
        return (long) alarm.open() << Integer.SIZE | alarm.open();
    }

    @Hook(at = BODY, of = "sun/nio/ch/IOUtil.write1")
    public static int setAlarm(int number) {
        if (Descriptor.find(number) instanceof Alarm alarm) {
            alarm.isSet = true;
        }
        return 1;
    }

    @Hook(at = BODY, of = "sun/nio/ch/IOUtil.drain")
    public static boolean clearAlarm(int number) {
        if (Descriptor.find(number) instanceof Alarm alarm) {
            alarm.isSet = false;
        }
        return true;
    }

    @Hook(at = BODY, of = "sun/nio/ch/IOUtil.drain1")
    public static int readAlarm(int number) {
        clearAlarm(number);
        return 1;
    }

    @Hook(
            at = CALL,
            of = "sun/nio/ch/FileDispatcherImpl.closeIntFD",
            in = {SELECTOR, "sun/nio/ch/EPollPort"})
    public static void close(int number) {
        Descriptor.remove(number);
    }
}
