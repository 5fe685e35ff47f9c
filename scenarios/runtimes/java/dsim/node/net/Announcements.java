package dsim.node.net;

import static dsim.node.Hook.Place.ENTRY;
import static dsim.node.Hook.Place.RETURN;

import dsim.node.Hook;
import dsim.node.PrivateField;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.ObjectOutputStream;
import java.lang.reflect.Method;
import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/** Notices that the program serializes an object or calls a remote method, so that its message gets a name. */
public final class Announcements {

    private static final String OBJECTS = "java/io/ObjectOutputStream.";
    private static final String REMOTE = "sun/rmi/server/UnicastRef.";
    private static final String CALLS = "sun/rmi/transport/StreamRemoteCall.";

    /** The call that each thread makes next. Opening a connection comes in between. */
    private static final IdentityHashMap<Thread, Description> NEXT_CALLS = new IdentityHashMap<>();

    private Announcements() {}

    @Hook(
            at = ENTRY,
            of = {OBJECTS + "writeObject", OBJECTS + "writeUnshared", OBJECTS + "writeUTF"},
            withThis = true)
    public static void beforeObject(ObjectOutputStream stream, @Nullable Object object) {
        String sink = sinkOf(stream).getClass().getName();
        if (sink.startsWith("java.net.Socket") || sink.startsWith("sun.nio.ch.")) {
            Outbox.beginMessage(Description.of(object));
        }
    }

    /** The program may send the array later, from any thread and to many nodes. */
    @Hook(
            at = RETURN,
            of = {OBJECTS + "writeObject", OBJECTS + "writeUnshared"},
            withThis = true)
    public static void afterObject(ObjectOutputStream stream, @Nullable Object object) {
        if (sinkOf(stream) instanceof ByteArrayOutputStream array
                && array.getClass() == ByteArrayOutputStream.class
                && array.size() > Integer.BYTES
                && array.size() < 1 << 16) {
            Description.of(object).report(array.toByteArray());
        }
    }

    /** Where the bytes go in the end; the stream itself for a nested object, and for subclasses such as RMI's stream. */
    private static Object sinkOf(ObjectOutputStream stream) {
        if (stream.getClass().getName().startsWith("sun.rmi.")
                || PrivateField.OBJECT_DEPTH.getInt(stream) > 0
                || PrivateField.OBJECT_BLOCKS.get(stream) == null) {
            return stream;
        }
        Object sink = PrivateField.BLOCK_SINK.get(PrivateField.OBJECT_BLOCKS.get(stream));
        while (sink instanceof FilterOutputStream) {
            sink = PrivateField.FILTER_SINK.get(sink);
        }
        return sink == null ? stream : sink;
    }

    @Hook(at = ENTRY, of = REMOTE + "invoke(Ljava/rmi/Remote;")
    public static void beforeInvoke(Object stub, Method method, Object @Nullable [] arguments) {
        NEXT_CALLS.put(Thread.currentThread(), Description.ofCall(method.getName(), arguments));
    }

    /** The registry and the garbage collector have stubs with a list of operations, such as {@code void unbind(java.lang.String)}. */
    @Hook(at = ENTRY, of = REMOTE + "newCall")
    public static void beforeOperation(Object stub, Object operations, int index) {
        String operation = ((Object[]) operations)[index].toString();
        String method = operation.substring(operation.indexOf(' ') + 1, operation.indexOf('('));
        NEXT_CALLS.put(Thread.currentThread(), new Description(method, operation));
    }

    @Hook(at = ENTRY, of = CALLS + "<init>(Lsun/rmi/transport/Connection;Ljava/rmi/server/ObjID;")
    public static void beforeCall() {
        Description call = NEXT_CALLS.remove(Thread.currentThread());
        if (call != null) {
            Outbox.beginMessage(call);
        }
    }

    @Hook(at = ENTRY, of = CALLS + "getResultStream")
    public static void beforeResult(boolean isSuccess) {
        Outbox.beginMessage(
                isSuccess
                        ? new Description(Description.RETURN, "result of a remote call")
                        : new Description("Throw", "exception of a remote call"));
    }

    /** Arguments are written by the same method. */
    @Hook(at = ENTRY, of = REMOTE + "marshalValue", firstEdition = 4)
    public static void beforeValue(Class<?> type, @Nullable Object value) {
        if (Outbox.isAnnounced(Description.RETURN)) {
            Outbox.beginMessage(Description.ofResult(value));
        }
    }
}
