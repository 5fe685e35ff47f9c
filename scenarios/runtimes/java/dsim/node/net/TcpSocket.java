package dsim.node.net;

import dsim.node.Behaviour;
import dsim.node.BusyLoops;
import dsim.node.Channel;
import dsim.node.Edition;
import dsim.node.NativeBytes;
import dsim.node.Waits;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** A connection or a listener. */
final class TcpSocket extends Endpoint implements Waits.RemoteCall {

    private static final int WRITE_MAX = 1 << 20;

    /** The room in the smallest send buffer. */
    private static final int ROOM_MIN = 4608;

    private final Deque<ByteBuffer> received = new ArrayDeque<>();
    private final Deque<TcpSocket> backlog = new ArrayDeque<>();

    /** A lower bound of the free bytes in the send buffer. */
    private long room = ROOM_MIN;

    /** Why the connection failed, as the name of a {@code SocketEvent.Reason}; empty while the connection works. */
    private String failure = "";

    private boolean hasReportedFailure;
    private boolean isConnected;
    private boolean hasEof;
    private boolean isShut;

    /** Whether the connection carries RMI. */
    boolean isRmi;

    private boolean isClient;
    private @Nullable Thread lastReader;

    @Override
    String kind() {
        return "STREAM";
    }

    @Override
    void on(String[] event) {
        switch (event[0]) {
            case "accepted" -> {
                TcpSocket accepted = new TcpSocket();
                accepted.options.putAll(options);
                accepted.local = new InetSocketAddress(Names.parse(event[3]), local.getPort());
                accepted.remote = address(event[4], event[5]);
                accepted.isConnected = true;
                accepted.register(Integer.parseInt(event[2]));
                backlog.add(accepted);
            }
            case "received" -> {
                isRmi |= event[5].startsWith(Outbox.RMI_MAGIC);
                received.add(ByteBuffer.wrap(Channel.decode(event[5])));
            }
            case "connected" -> isConnected = true;
            case "writable" -> room = Long.parseLong(event[2]);
            case "eof" -> hasEof = true;
            case "failed" -> failure = event[2];
            default -> throw new IllegalArgumentException(event[0]);
        }
    }

    @Override
    boolean isReadable() {
        return !received.isEmpty() || !backlog.isEmpty() || hasEof || !failure.isEmpty();
    }

    @Override
    boolean isWritable() {
        return (isConnected && (room > 0 || isShut)) || !failure.isEmpty();
    }

    void listen() throws IOException {
        bindToSend();
        Channel.send("listen", number);
    }

    TcpSocket takeAccepted() {
        return backlog.remove();
    }

    void beginConnect(InetSocketAddress to) throws IOException {
        bindToSend();
        remote = to;
        isClient = true;
        Channel.send("connect", number, to.getAddress().getHostAddress(), to.getPort());
    }

    /** Whether the connection has been opened; it throws if that has failed. */
    boolean finishConnect() throws SocketException {
        if (isConnected || failure.isEmpty()) {
            return isConnected;
        }
        throw switch (failure) {
            case "TIMED_OUT" -> new ConnectException("Connection timed out");
            case "UNRESOLVED" -> new SocketException("Network is unreachable");
            default -> new ConnectException("Connection refused");
        };
    }

    @Override
    int available() {
        int count = 0;
        for (ByteBuffer chunk : received) {
            count += chunk.remaining();
        }
        return count;
    }

    /** Reads received bytes. Bytes that arrived before a reset can still be read. */
    @Override
    int read(long address, int length) throws IOException {
        Outbox.endMessage();
        lastReader = Thread.currentThread();
        Waits.awaitResult(isRmi && isClient ? this : null);
        int status = await(this::isReadable);
        if (status != 0) {
            return status;
        }
        Waits.awaitResult(null);
        int count = 0;
        while (count < length && !received.isEmpty()) {
            count += NativeBytes.write(received.element(), address + count, length - count);
            if (!received.element().hasRemaining()) {
                received.remove();
            }
        }
        if (count > 0) {
            Channel.send("consumed", number, count);
            return count;
        }
        BusyLoops.onPoll();
        if (!hasEof) {
            hasReportedFailure = true;
            throw new SocketException(failure.equals("TIMED_OUT") ? "Connection timed out" : "Connection reset");
        }
        return -1;
    }

    @Override
    public @Nullable Thread server() {
        return otherEnd() instanceof TcpSocket other ? other.lastReader : null;
    }

    @Override
    int write(byte[] bytes) throws IOException {
        int written = writePart(bytes);
        while (isBlocking
                && Edition.has(Behaviour.COMPLETE_BLOCKING_WRITES)
                && written > 0
                && written < bytes.length
                && !isClosing) {
            written += Math.max(
                    0, writePart(Arrays.copyOfRange(bytes, written, Math.min(bytes.length, written + WRITE_MAX))));
        }
        return written;
    }

    /** A blocking call hands over more than there is room for, so that a write stays one message, and then waits for room. */
    private int writePart(byte[] bytes) throws IOException {
        if (bytes.length >= room && room > 0 && failure.isEmpty()) {
            askForRoom();
        }
        int status = await(this::isWritable);
        if (status != 0) {
            return status;
        }
        requireOpenForWriting();
        int count = (int) Math.min(Math.min(bytes.length, WRITE_MAX), isBlocking ? WRITE_MAX : room);
        Outbox.write(this, Arrays.copyOf(bytes, count));
        room -= count;
        if (room <= 0) {
            askForRoom();
            if (isBlocking && await(this::isWritable) == 0) {
                requireOpenForWriting();
            }
        }
        return count;
    }

    /** If dsim answers that there is none, it sends {@code writable} later. */
    private void askForRoom() {
        room = Long.parseLong(Channel.askAhead("room", number)) - Outbox.heldFor(this);
        if (room <= 0) {
            room = Long.parseLong(Channel.ask("room", number));
        }
    }

    private void requireOpenForWriting() throws IOException {
        if (isShut || !failure.isEmpty()) {
            boolean isNews = !isShut && !hasEof && !hasReportedFailure;
            hasReportedFailure = true;
            throw new IOException(
                    !isNews
                            ? "Broken pipe"
                            : failure.equals("TIMED_OUT") ? "Connection timed out" : "Connection reset by peer");
        }
    }

    void shutdownInput() {
        hasEof = true;
    }

    void shutdownOutput() {
        if (isConnected && !isShut) {
            isShut = true;
            Channel.send("shutdown", number);
        }
    }

    @Override
    boolean resetsAtClose() {
        return !received.isEmpty()
                || options.getOrDefault(StandardSocketOptions.SO_LINGER, -1).equals(0);
    }

    @Override
    void close() {
        super.close();
        for (TcpSocket unaccepted : backlog) {
            unaccepted.options.put(StandardSocketOptions.SO_LINGER, 0);
            unaccepted.close();
        }
    }
}
