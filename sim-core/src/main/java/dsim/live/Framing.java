package dsim.live;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.codec.ByteSink;
import dsim.codec.ByteSource;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.OversizeException;
import dsim.codec.Schema;
import dsim.network.DropReason;
import dsim.trace.Call;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Encodes and decodes the messages of a node, and reports those that cannot be.
final class Framing {

    private static final int SHOWN_BYTES = 64;
    private static final String ANY_IPV4 = "0.0.0.0";
    private static final String ANY_IPV6 = "::";

    private final StepLog log;
    private final Optional<Schema> recordedMessages;
    private final ByteSink sink = new ByteSink();

    /// A new one.
    ///
    /// @param recordedMessages the schema of messages, if they are recorded instead of bytes
    Framing(StepLog log, Optional<Schema> recordedMessages) {
        this.log = log;
        this.recordedMessages = recordedMessages;
    }

    boolean recordsMessages() {
        return recordedMessages.isPresent();
    }

    /// A message as it is recorded.
    ByteString record(Object message) {
        ByteSink out = new ByteSink();
        recordedMessages.orElseThrow().write(message, out);
        return ByteString.of(out.toByteArray());
    }

    /// A recorded message.
    ///
    /// @throws IllegalArgumentException if it is damaged
    Object read(ByteString recorded) {
        try {
            ByteSource in = ByteSource.of(recorded.toByteArray());
            Object message = recordedMessages
                    .orElseThrow(() -> new IllegalArgumentException("its node records bytes"))
                    .read(in);
            in.end();
            return message;
        } catch (MalformedMessageException e) {
            throw new IllegalArgumentException("its message is damaged: " + e.getMessage(), e);
        }
    }

    /// Encodes a message that the actor sends; empty if it is dropped, since it is too large.
    Optional<byte[]> encode(Codec<Object> codec, Address to, Object message, Optional<Call> call) {
        sink.clear();
        try {
            codec.encode(message, sink);
        } catch (OversizeException oversize) {
            log.effect(() -> "drops " + message + " to " + to + ": " + oversize.getMessage());
            log.during(call, () -> {
                log.sent(to, message, 0);
                log.droppedOutbound(to, message, DropReason.OVERSIZE);
            });
            return Optional.empty();
        }
        byte[] bytes = sink.toByteArray();
        log.during(call, () -> log.sent(to, message, bytes.length));
        log.effect(() -> "sends " + message + " to " + to + ", " + bytes.length + " bytes"
                + (recordsMessages() ? "" : " " + StepLog.hash(bytes)));
        return Optional.of(bytes);
    }

    /// Decodes the next message. An unexpected exception of the codec means that the bytes are malformed, too.
    ///
    /// @param isLast whether the stream ends with these bytes
    static Optional<Decoded<Object>> decode(Codec<Object> codec, ByteBuffer in, boolean isLast)
            throws MalformedMessageException {
        try {
            return isLast ? codec.decodeLast(in) : codec.decode(in);
        } catch (RuntimeException e) {
            throw new MalformedMessageException("the codec failed: " + e, e);
        }
    }

    /// Decodes a message that has arrived too late for the actor; empty if the bytes begin with no whole message.
    static Optional<Object> decodeLate(Codec<Object> codec, ByteBuffer in) {
        try {
            return codec.decodeLate(in).map(Decoded::message);
        } catch (MalformedMessageException | RuntimeException _) {
            return Optional.empty();
        }
    }

    /// Malformed bytes in words.
    static String describe(MalformedMessageException malformed, ByteBuffer in) {
        byte[] shown = new byte[Math.min(SHOWN_BYTES, in.limit())];
        in.duplicate().rewind().get(shown);
        String hex = ByteString.of(shown).toHex() + (in.limit() > SHOWN_BYTES ? "..." : "");
        return "bytes " + hex + " (" + malformed.getMessage() + ")";
    }

    /// Reports received bytes that are dropped.
    void drop(Address from, String what, int bytes, DropReason reason, Optional<Call> call) {
        log.effect(() -> "drops " + what + " from " + from);
        log.during(call, () -> log.droppedInbound(from, what, bytes, reason));
    }

    /// Where a sender can be reached. One that listens on all interfaces has the host of its socket.
    static Address reachable(Address stated, Address socket) {
        return stated.host().equals(ANY_IPV4) || stated.host().equals(ANY_IPV6)
                ? Address.of(socket.host(), stated.port())
                : stated;
    }
}
