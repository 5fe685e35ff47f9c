package dsim.sim;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Bytes;
import dsim.actor.Address;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.OversizeException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages between nodes with different transports, or all messages if asked to. Each side of a connection has a codec
 * of its own.
 */
final class MessageEncoder {

    /** The result of decoding bytes that are not a message. */
    static final Object MALFORMED = new Object();

    /** The size of a message that its transport refuses. */
    private static final int TOO_LARGE = -1;

    private static final byte[] NOTHING = {};

    /** The bytes of a message on its way. */
    static final class Encoded {
        private final byte[] bytes;

        private Encoded(byte[] bytes) {
            this.bytes = bytes;
        }

        int size() {
            return bytes.length;
        }

        @Override
        public String toString() {
            return size() + " bytes";
        }
    }

    private record Side(int node, Address peer) {}

    private final Encoding encoding;
    private final boolean isBypassed;
    private final int maxFrameBytes;
    private final Map<Side, Codec<Object>> codecs = new LinkedHashMap<>();

    /** Received bytes of incomplete messages. */
    private final Map<Side, byte[]> incomplete = new LinkedHashMap<>();

    private final ByteSink sink = new ByteSink();

    /** The last message whose size was computed, its sender, and the result: a broadcast sends one message to many nodes. */
    private @Nullable Object sized;

    private @Nullable SimNode sizedFor;
    private int size;

    /**
     * An encoder.
     *
     * @param hasOneTransport whether all nodes have the same transport
     */
    MessageEncoder(Encoding encoding, boolean hasOneTransport, int maxFrameBytes) {
        this.encoding = encoding;
        this.isBypassed = hasOneTransport && encoding != Encoding.ALWAYS;
        this.maxFrameBytes = maxFrameBytes;
    }

    /** Whether no message of the run is encoded. */
    boolean isBypassed() {
        return isBypassed;
    }

    /** The size of a message's frame in bytes; negative if its transport refuses it as too large. */
    int size(SimNode node, Object message) {
        if (message != sized || node != sizedFor) {
            size = computeSize(node, message);
            sized = message;
            sizedFor = node;
        }
        return size;
    }

    private static int computeSize(SimNode node, Object message) {
        try {
            return node.transport().size(node.address, message);
        } catch (OversizeException oversize) {
            return TOO_LARGE;
        }
    }

    /** Whether a frame of this {@link #size} is larger than its transport or the run allows. */
    boolean isOversize(int size) {
        return size == TOO_LARGE || size > maxFrameBytes;
    }

    /** Encodes a message if its receiver needs it encoded; else returns the message. */
    Object encode(SimNode from, Address to, SimNode receiver, Object message) {
        if (encoding != Encoding.ALWAYS && from.transport() == receiver.transport()) {
            return message;
        }
        sink.clear();
        codec(from, to).encode(message, sink);
        return new Encoded(sink.toByteArray());
    }

    /** The message in a datagram, or {@link #MALFORMED}. */
    Object decode(SimNode node, Address from, Encoded datagram) {
        ByteBuffer in = ByteBuffer.wrap(datagram.bytes);
        try {
            Optional<Decoded<Object>> decoded = codec(node, from).decode(in);
            return decoded.isEmpty() || in.hasRemaining()
                    ? MALFORMED
                    : decoded.get().message();
        } catch (MalformedMessageException malformed) {
            return MALFORMED;
        }
    }

    /**
     * Adds the payload of a segment to a stream, and returns the messages that it completes. {@link #MALFORMED} comes last if
     * the bytes after them are not a message.
     */
    ImmutableList<Object> decodeNext(SimNode node, Address from, Object payload) {
        if (!(payload instanceof Encoded encoded)) {
            return ImmutableList.of(payload);
        }
        if (encoded.bytes.length == 0) {
            return node.transport().onAccept().map(ImmutableList::of).orElse(ImmutableList.of());
        }
        Side side = new Side(node.index, from);
        byte[] before = incomplete.getOrDefault(side, NOTHING);
        ByteBuffer in = ByteBuffer.wrap(before.length == 0 ? encoded.bytes : Bytes.concat(before, encoded.bytes));
        ImmutableList.Builder<Object> messages = ImmutableList.builder();
        try {
            while (in.hasRemaining()) {
                int position = in.position();
                Optional<Decoded<Object>> decoded = codec(node, from).decode(in);
                if (decoded.isEmpty()) {
                    in.position(position);
                    break;
                }
                messages.add(decoded.get().message());
            }
        } catch (MalformedMessageException malformed) {
            return messages.add(MALFORMED).build();
        }
        byte[] rest = new byte[in.remaining()];
        in.get(rest);
        if (rest.length > 0) {
            incomplete.put(side, rest);
        } else {
            incomplete.remove(side);
        }
        return messages.build();
    }

    /** The message that the end of a stream completes, if any; or {@link #MALFORMED}. */
    Optional<Object> decodeLast(SimNode node, Address from) {
        Side side = new Side(node.index, from);
        if (!codecs.containsKey(side)) {
            return Optional.empty();
        }
        try {
            return codec(node, from)
                    .decodeLast(ByteBuffer.wrap(incomplete.getOrDefault(side, NOTHING)))
                    .map(Decoded::message);
        } catch (MalformedMessageException malformed) {
            return Optional.of(MALFORMED);
        }
    }

    private Codec<Object> codec(SimNode node, Address peer) {
        return codecs.computeIfAbsent(
                new Side(node.index, peer), side -> node.transport().codec(node.address));
    }

    /** Removes the state of a connection that has ended. */
    void forget(SimNode node, Address peer) {
        Side side = new Side(node.index, peer);
        codecs.remove(side);
        incomplete.remove(side);
    }

    /** Removes the state of all connections of a node. */
    void forget(SimNode node) {
        codecs.keySet().removeIf(side -> side.node == node.index);
        incomplete.keySet().removeIf(side -> side.node == node.index);
    }
}
