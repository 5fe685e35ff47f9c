package dsim.node;

import org.jspecify.annotations.Nullable;

/** The private fields of the JDK that the runtime uses. A JDK that lacks one is refused. */
public enum PrivateField {
    DESCRIPTOR_NUMBER("java.io.FileDescriptor", "fd"),
    FILTER_SINK("java.io.FilterOutputStream", "out"),
    OBJECT_DEPTH("java.io.ObjectOutputStream", "depth"),
    OBJECT_BLOCKS("java.io.ObjectOutputStream", "bout"),
    BLOCK_SINK("java.io.ObjectOutputStream$BlockDataOutputStream", "out"),
    MODIFIED_SECONDS("sun.nio.fs.UnixFileAttributes", "st_mtime_sec"),
    MODIFIED_NANOS("sun.nio.fs.UnixFileAttributes", "st_mtime_nsec"),
    INODE("sun.nio.fs.UnixFileAttributes", "st_ino"),
    LINKS("sun.nio.fs.UnixFileAttributes", "st_nlink"),
    LOCK_OWNER("java.util.concurrent.locks.AbstractOwnableSynchronizer", "exclusiveOwnerThread"),
    CONDITION_LOCK("java.util.concurrent.locks.AbstractQueuedSynchronizer$ConditionObject", "this$0"),
    LONG_CONDITION_LOCK("java.util.concurrent.locks.AbstractQueuedLongSynchronizer$ConditionObject", "this$0"),
    FIRST_READER("java.util.concurrent.locks.ReentrantReadWriteLock$Sync", "firstReader"),
    READ_COUNTERS("java.util.concurrent.locks.ReentrantReadWriteLock$Sync", "readHolds"),
    THREAD_LOCALS("java.lang.Thread", "threadLocals"),
    LOCALS_TABLE("java.lang.ThreadLocal$ThreadLocalMap", "table"),
    INFO_STATE("java.lang.management.ThreadInfo", "threadState"),
    INFO_STACK("java.lang.management.ThreadInfo", "stackTrace"),
    INFO_LOCK("java.lang.management.ThreadInfo", "lock"),
    INFO_LOCK_NAME("java.lang.management.ThreadInfo", "lockName"),
    INFO_OWNER_NAME("java.lang.management.ThreadInfo", "lockOwnerName"),
    INFO_OWNER_ID("java.lang.management.ThreadInfo", "lockOwnerId"),
    INFO_BLOCKED_COUNT("java.lang.management.ThreadInfo", "blockedCount"),
    INFO_WAITED_COUNT("java.lang.management.ThreadInfo", "waitedCount"),
    INFO_BLOCKED_TIME("java.lang.management.ThreadInfo", "blockedTime"),
    INFO_WAITED_TIME("java.lang.management.ThreadInfo", "waitedTime"),
    INTERFACE_NAME("java.net.NetworkInterface", "name"),
    INTERFACE_DISPLAY_NAME("java.net.NetworkInterface", "displayName"),
    INTERFACE_INDEX("java.net.NetworkInterface", "index"),
    INTERFACE_ADDRESSES("java.net.NetworkInterface", "addrs"),
    INTERFACE_BINDINGS("java.net.NetworkInterface", "bindings"),
    INTERFACE_CHILDREN("java.net.NetworkInterface", "childs"),
    BINDING_ADDRESS("java.net.InterfaceAddress", "address"),
    BINDING_BROADCAST("java.net.InterfaceAddress", "broadcast"),
    BINDING_MASK("java.net.InterfaceAddress", "maskLength");

    private final String owner;
    private final String field;

    PrivateField(String owner, String field) {
        this.owner = owner;
        this.field = field;
    }

    /** Whether the running JDK has the field. */
    public boolean exists() {
        try {
            return Class.forName(owner, false, null).getDeclaredField(field) != null;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    private long offset() {
        try {
            return Unsafe.getUnsafe().objectFieldOffset(Class.forName(owner, false, null), field);
        } catch (ClassNotFoundException e) {
            throw new LinkageError(owner, e);
        }
    }

    public Object get(Object object) {
        return Unsafe.getUnsafe().getReference(object, offset());
    }

    public int getInt(Object object) {
        return Unsafe.getUnsafe().getInt(object, offset());
    }

    public long getLong(Object object) {
        return Unsafe.getUnsafe().getLong(object, offset());
    }

    public void set(Object object, @Nullable Object value) {
        Unsafe.getUnsafe().putReference(object, offset(), value);
    }

    public void setShort(Object object, short value) {
        Unsafe.getUnsafe().putShort(object, offset(), value);
    }

    public void setInt(Object object, int value) {
        Unsafe.getUnsafe().putInt(object, offset(), value);
    }

    public void setLong(Object object, long value) {
        Unsafe.getUnsafe().putLong(object, offset(), value);
    }

    @Override
    public String toString() {
        return owner + "." + field;
    }
}
