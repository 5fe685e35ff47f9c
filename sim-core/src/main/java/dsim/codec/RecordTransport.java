package dsim.codec;

import dsim.actor.Address;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;

/// The transport of a protocol whose messages are a sealed interface of records, or one record. The encoding follows
/// from their [Schema]. A frame consists of
///
/// 1. on a stream: the number of bytes that follow, in 32 bits;
/// 2. the protocol id in 32 bits, a hash of the messages' signature: different versions refuse each other;
/// 3. the address where the sender can be reached;
/// 4. the message.
///
/// `docs/record-transport.md` shows examples of frames. Two transports are equal if they carry the same messages in the
/// same way.
///
/// The protocol id is the upper 32 bits of the fingerprint of a string, the signature of the message type. [Schema]
/// defines fingerprints. Signatures are written as follows:
///
/// - Primitive and boxed types have the name of the primitive type, such as `int`.
/// - `String`, `ByteString`, `BigInteger` and `Address` have their simple class name.
/// - `Duration`, `Instant` and `Blob` are written like records: `Duration{seconds:long,nanos:int}`,
///   `Blob{length:int,hash:long}`.
/// - Optional types, collections and arrays name their element: `ImmutableList<int>`, `OptionalInt<int>`,
///   `ImmutableIntArray<int>`.
/// - A map is written as `ImmutableMap<Entry{key:String,value:int}>`.
/// - An enum is written as `State(IDLE,BUSY)`, and a record as `News{text:String}`.
/// - A sealed interface lists its subtypes in the order of their tags: `Message[News{text:String}|Received{}]`.
///
/// So any change that could give the bytes another meaning also changes the signature. Moving a type to another package
/// does not.
///
/// @param <M> the message type
public final class RecordTransport<M> implements Transport<M> {

    /// The largest payload of a UDP packet over IPv4.
    private static final int DATAGRAM_LIMIT = 65_507;

    private static final int STREAM_LIMIT = 1 << 20;
    private static final int LIMIT_MIN = 16;
    private static final Schema ADDRESS = Schema.of(Address.class);

    private final Class<M> messages;
    private final Kind kind;
    private final int limit;
    private final Schema schema;
    private final int protocolId;

    private RecordTransport(Class<M> messages, Kind kind, int limit, OptionalInt protocolId) {
        if (!messages.isRecord() && !(messages.isInterface() && messages.isSealed())) {
            throw new IllegalArgumentException(
                    "a message type must be a sealed interface of records, or a record, not " + messages.getName());
        }
        this.messages = messages;
        this.kind = kind;
        this.limit = limit;
        this.schema = Schema.of(messages);
        this.protocolId = protocolId.orElse((int) (Schema.fingerprintOf(schema.signature()) >>> Integer.SIZE));
    }

    /// Sends each message in a datagram of at most 65,507 bytes.
    ///
    /// @param messages a sealed interface of records, or a record
    /// @throws IllegalArgumentException if it is neither, or has no [schema][Schema#of]
    public static <M> RecordTransport<M> datagram(Class<M> messages) {
        return new RecordTransport<>(messages, Kind.DATAGRAM, DATAGRAM_LIMIT, OptionalInt.empty());
    }

    /// Sends messages over connections, in frames of at most 1 MiB.
    ///
    /// @param messages a sealed interface of records, or a record
    /// @throws IllegalArgumentException if it is neither, or has no [schema][Schema#of]
    public static <M> RecordTransport<M> stream(Class<M> messages) {
        return new RecordTransport<>(messages, Kind.STREAM, STREAM_LIMIT, OptionalInt.empty());
    }

    /// This transport with another size of the largest frame.
    ///
    /// @throws IllegalArgumentException if it is below 16 bytes, or above 65,507 for datagrams
    public RecordTransport<M> withLimit(int bytes) {
        int max = kind == Kind.DATAGRAM ? DATAGRAM_LIMIT : Integer.MAX_VALUE;
        if (bytes < LIMIT_MIN || bytes > max) {
            throw new IllegalArgumentException(
                    "the limit of a frame must be " + LIMIT_MIN + " to " + max + " bytes, not " + bytes);
        }
        return new RecordTransport<>(messages, kind, bytes, OptionalInt.of(protocolId));
    }

    /// This transport with the protocol id of an earlier version of the messages. If you have only added [Appended]
    /// types since that version, its programs and recordings are then still understood. The error about a frame with
    /// another id shows that id. Internal: may change in any release.
    public RecordTransport<M> withProtocolId(int id) {
        return new RecordTransport<>(messages, kind, limit, OptionalInt.of(id));
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public boolean carriesSender() {
        return true;
    }

    @Override
    public int frameLimit() {
        return limit;
    }

    @Override
    public Codec<M> codec(Address self) {
        return new FrameCodec(self);
    }

    @Override
    public int size(Address self, M message) {
        int size = Math.addExact(headerSize(self), schema.size(message));
        requireWithinLimit(size);
        return size;
    }

    @Override
    public int maxFrameSize(Address self) {
        return Schema.addMaxSizes(headerSize(self), schema.maxSize());
    }

    private int headerSize(Address self) {
        return (kind == Kind.STREAM ? 2 * Integer.BYTES : Integer.BYTES) + ADDRESS.size(self);
    }

    private void requireWithinLimit(int size) {
        if (size > frameLimit()) {
            throw new OversizeException(tooLarge(size));
        }
    }

    private String tooLarge(long size) {
        return "a frame of " + size + " bytes, where the limit of " + this + " is " + frameLimit();
    }

    private final class FrameCodec implements Codec<M> {

        private final Address self;

        private FrameCodec(Address self) {
            this.self = self;
        }

        @Override
        public void encode(M message, ByteSink out) {
            int start = out.length();
            try {
                if (kind == Kind.STREAM) {
                    out.putInt(0);
                }
                out.putInt(protocolId);
                ADDRESS.write(self, out);
                schema.write(message, out);
                requireWithinLimit(out.length() - start);
            } catch (RuntimeException e) {
                out.truncate(start);
                throw e;
            }
            if (kind == Kind.STREAM) {
                out.setInt(start, out.length() - start - Integer.BYTES);
            }
        }

        @Override
        public Optional<Decoded<M>> decode(ByteBuffer in) throws MalformedMessageException {
            if (kind == Kind.DATAGRAM) {
                requireAllowed(in.remaining());
                return Optional.of(decode(in, in.remaining()));
            } else if (in.remaining() < Integer.BYTES) {
                return Optional.empty();
            }
            long length = Integer.toUnsignedLong(ByteSource.of(in).takeInt());
            requireAllowed(Integer.BYTES + length);
            if (in.remaining() - Integer.BYTES < length) {
                return Optional.empty();
            }
            in.position(in.position() + Integer.BYTES);
            return Optional.of(decode(in, (int) length));
        }

        private void requireAllowed(long size) throws MalformedMessageException {
            if (size > frameLimit()) {
                throw new MalformedMessageException(tooLarge(size));
            }
        }

        private Decoded<M> decode(ByteBuffer in, int length) throws MalformedMessageException {
            ByteSource frame = ByteSource.of(in.slice(in.position(), length));
            in.position(in.position() + length);
            int received = frame.takeInt();
            if (received != protocolId) {
                HexFormat hex = HexFormat.of();
                throw new MalformedMessageException(
                        "another protocol or version: its id is " + hex.toHexDigits(received) + ", that of "
                                + messages.getSimpleName() + " is " + hex.toHexDigits(protocolId));
            }
            ByteSink buffer = new ByteSink();
            Address from = (Address) ADDRESS.read(frame, buffer);
            M message = messages.cast(schema.read(frame, buffer));
            frame.end();
            return new Decoded<>(Optional.of(from), message);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RecordTransport<?> that
                && messages == that.messages
                && kind == that.kind
                && limit == that.limit;
    }

    @Override
    public int hashCode() {
        return 31 * messages.getName().hashCode() + kind.ordinal();
    }

    @Override
    public String toString() {
        return messages.getSimpleName() + (kind == Kind.DATAGRAM ? " by datagram" : " by stream");
    }
}
