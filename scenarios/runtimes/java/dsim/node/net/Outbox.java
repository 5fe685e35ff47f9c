package dsim.node.net;

import static java.util.Objects.requireNonNull;

import dsim.node.Channel;
import dsim.node.Scheduler;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Joins the writes that make up one message. Java writes a serialized object in many pieces, and {@code DataOutputStream} writes
 * numbers and texts byte by byte. The pieces are held until the process gives dsim any other command.
 */
final class Outbox {

    /** The bytes with which a client begins a connection of RMI: "JRMI". */
    static final String RMI_MAGIC = "4a524d49";

    /** The bytes with which an {@code ObjectOutputStream} begins. */
    private static final String STREAM_MAGIC = "aced0005";

    private static final int HELD_MAX = 1 << 19;
    private static final Description RMI = new Description("Rmi", "handshake, ping or acknowledgement of RMI");
    private static final Description HEADER = new Description("StreamHeader", "header of an ObjectOutputStream");

    private static final ByteArrayOutputStream HELD = new ByteArrayOutputStream();
    private static @Nullable TcpSocket holder;
    private static @Nullable Description heldAs;
    private static boolean holdsSingleBytes;

    /** The description of the message that the running thread is about to write. It is valid for one turn of the thread. */
    private static @Nullable Description announced;

    private static long announcedInTurn;

    private Outbox() {}

    /** Says what the next writes of this thread are. */
    static void beginMessage(Description description) {
        announced = description;
        announcedInTurn = Scheduler.turn();
    }

    /** Whether this thread is about to write a message of a type. */
    static boolean isAnnounced(String type) {
        return announced != null && announcedInTurn == Scheduler.turn() && announced.hasType(type);
    }

    static void endMessage() {
        announced = null;
    }

    static void write(TcpSocket socket, byte[] bytes) {
        String start = Channel.encode(Arrays.copyOf(bytes, Integer.BYTES));
        socket.isRmi |= start.equals(RMI_MAGIC);
        boolean isHeader = bytes.length == Integer.BYTES && start.equals(STREAM_MAGIC);
        Description description = isHeader ? HEADER : announcedInTurn == Scheduler.turn() ? announced : null;
        boolean continues =
                description == null ? holdsSingleBytes && bytes.length == 1 : description == heldAs || heldAs == HEADER;
        if (holder != socket || !continues || HELD.size() + bytes.length > HELD_MAX) {
            Channel.defer(Outbox::send);
        }
        holder = socket;
        heldAs = description;
        holdsSingleBytes = description == null && bytes.length == 1;
        HELD.writeBytes(bytes);
    }

    /** The bytes of a socket that dsim has not seen yet. */
    static int heldFor(TcpSocket socket) {
        return holder == socket ? HELD.size() : 0;
    }

    private static void send() {
        TcpSocket socket = requireNonNull(holder);
        byte[] bytes = HELD.toByteArray();
        Description description = heldAs == null && socket.isRmi ? RMI : heldAs;
        if (description != null) {
            description.report(bytes);
        }
        if (description == announced) {
            endMessage();
        }
        Channel.send("write", socket.number, Channel.encode(bytes));
        HELD.reset();
        holder = null;
    }
}
