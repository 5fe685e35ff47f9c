package dsim.node.net;

import static dsim.node.Hook.Place.BODY;
import static java.util.Objects.requireNonNull;

import dsim.node.Hook;
import dsim.node.Unsafe;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The system calls of {@code epoll}, on which Linux has its asynchronous channels. */
public final class Epoll extends Descriptor {

    private static final String CALLS = "sun/nio/ch/EPoll.";
    private static final int ADD = 1;
    private static final int ENOENT = 2;
    private static final int ONE_SHOT = 1 << 30;

    /** The events that are wanted, by descriptor. */
    private final Map<Integer, Integer> wanted = new LinkedHashMap<>();

    private Epoll() {}

    @Override
    boolean isReadable() {
        return wanted.keySet().stream().anyMatch(number -> events(number) != 0);
    }

    @Override
    boolean isWritable() {
        return false;
    }

    private int events(int number) {
        Descriptor descriptor = find(number);
        return descriptor == null ? 0 : Polling.events(descriptor, wanted.getOrDefault(number, 0) & ~ONE_SHOT);
    }

    private static Epoll of(int number) {
        return (Epoll) requireNonNull(find(number));
    }

    @Hook(at = BODY, of = CALLS + "create")
    public static int create() throws IOException {
        return new Epoll().open();
    }

    /** Adds or modifies a descriptor; the JDK removes one by closing it. */
    @Hook(at = BODY, of = CALLS + "ctl")
    public static int control(int epoll, int operation, int number, int events) {
        Map<Integer, Integer> wanted = of(epoll).wanted;
        wanted.keySet().removeIf(known -> find(known) == null);
        if (operation != ADD && !wanted.containsKey(number)) {
            return ENOENT;
        }
        wanted.put(number, events);
        return 0;
    }

    @Hook(at = BODY, of = CALLS + "wait(IJII")
    public static int await(int number, long entries, int countMax, int timeoutMillis) {
        Epoll epoll = of(number);
        Polling.await(epoll::isReadable, timeoutMillis);
        int count = 0;
        for (Map.Entry<Integer, Integer> each : epoll.wanted.entrySet()) {
            int events = epoll.events(each.getKey());
            if (events != 0 && count < countMax) {
                long entry = entries + (long) entryBytes() * count++;
                Unsafe.getUnsafe().putInt(null, entry + eventsOffset(), events);
                Unsafe.getUnsafe().putInt(null, entry + descriptorOffset(), each.getKey());
                each.setValue((each.getValue() & ONE_SHOT) == 0 ? each.getValue() : 0);
            }
        }
        return count;
    }

    @Hook(at = BODY, of = CALLS + "eventSize")
    public static int entryBytes() {
        return 2 * Integer.BYTES;
    }

    @Hook(at = BODY, of = CALLS + "eventsOffset")
    public static int eventsOffset() {
        return 0;
    }

    @Hook(at = BODY, of = CALLS + "dataOffset")
    public static int descriptorOffset() {
        return Integer.BYTES;
    }

    @Hook(at = BODY, of = "sun/nio/ch/UnixAsynchronousSocketChannelImpl.checkConnect")
    public static void checkConnect(int number) throws IOException {
        if (find(number) instanceof TcpSocket connection) {
            connection.finishConnect();
        }
    }
}
