package dsim.algorithms.bitcoin.wire;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Receiving;
import dsim.algorithms.bitcoin.protocol.FrameError;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/// The transport of a Bitcoin network. A frame consists of the network's magic (4 bytes), the command (12 bytes of
/// ASCII), the size of the payload (4), a checksum (4: the start of the payload's double SHA-256) and the payload.
///
/// Invalid bytes become an [InvalidFrame], and the connection stays open: the actor decides. After a wrong checksum or
/// a malformed payload, decoding continues with the next frame; after other errors, all available bytes are skipped.
public record BitcoinWire(BitcoinNetwork network) implements Transport<BitcoinMessage> {

    public static final int PAYLOAD_MAX = 4_000_000;

    /// Size of a frame without its payload, in bytes.
    public static final int HEAD_SIZE = 24;

    private static final int EVIDENCE_MAX = 64;

    private static final int MAGIC_SIZE = Integer.BYTES;

    /// Payloads arrive in parts of this size, of which the actor is informed.
    private static final int PART = 16 << 10;

    @Override
    public Codec<BitcoinMessage> codec(Address self) {
        return new BitcoinCodec();
    }

    @Override
    public int frameLimit() {
        return HEAD_SIZE + PAYLOAD_MAX;
    }

    /// Computed without the checksum, since simulated networks ask for the size of every message.
    @Override
    public int size(Address self, BitcoinMessage message) {
        return message instanceof InvalidFrame invalid
                ? invalid.bytes().size()
                : HEAD_SIZE + Payload.of(message).length;
    }

    private void frame(ByteString command, byte[] payload, ByteSink out) {
        if (payload.length > PAYLOAD_MAX) {
            throw new IllegalArgumentException(
                    "a payload of " + payload.length + " bytes, where the limit is " + PAYLOAD_MAX);
        }
        out.putInt(network.magic());
        out.putBytes(command);
        out.putInt(Integer.reverseBytes(payload.length));
        out.putInt(Payload.checksum(payload));
        out.putBytes(payload);
    }

    /// The parts of a large frame that have arrived.
    private static final class PartialFrame {

        private final byte[] head = new byte[HEAD_SIZE];
        private final byte[] payload;
        private int received;

        private PartialFrame(ByteBuffer in, int size) {
            in.get(head);
            this.payload = new byte[size];
        }

        private int missing() {
            return payload.length - received;
        }

        private void take(ByteBuffer in, int count) {
            in.get(payload, received, count);
            received += count;
        }
    }

    private final class BitcoinCodec implements Codec<BitcoinMessage> {

        private Optional<PartialFrame> partial = Optional.empty();

        @Override
        public void encode(BitcoinMessage message, ByteSink out) {
            if (message instanceof InvalidFrame garbled) {
                out.putBytes(garbled.bytes());
            } else {
                frame(Payload.commandBytes(Payload.command(message)), Payload.of(message), out);
            }
        }

        @Override
        public Optional<Decoded<BitcoinMessage>> decode(ByteBuffer in) {
            return (partial.isPresent() ? nextPart(partial.get(), in) : next(in))
                    .map(message -> new Decoded<>(Optional.empty(), message));
        }

        private Optional<BitcoinMessage> nextPart(PartialFrame frame, ByteBuffer in) {
            int count = Math.min(PART, frame.missing());
            if (in.remaining() < count) {
                return Optional.empty();
            }
            frame.take(in, count);
            String command =
                    Payload.commandOf(Arrays.copyOfRange(frame.head, MAGIC_SIZE, MAGIC_SIZE + Payload.COMMAND_SIZE));
            if (frame.missing() > 0) {
                return Optional.of(new Receiving(command, frame.received, frame.payload.length));
            }
            partial = Optional.empty();
            int checksum = ByteBuffer.wrap(frame.head).getInt(HEAD_SIZE - Integer.BYTES);
            return Optional.of(understood(command, frame.payload, checksum, ByteString.of(frame.head)));
        }

        private Optional<BitcoinMessage> next(ByteBuffer in) {
            if (in.remaining() < MAGIC_SIZE) {
                return Optional.empty();
            }
            ByteBuffer head = in.duplicate(); // duplicates are big-endian
            int magic = head.getInt();
            if (magic != network.magic()) {
                return Optional.of(otherMagic(magic, in));
            } else if (in.remaining() < HEAD_SIZE) {
                return Optional.empty();
            }
            byte[] name = new byte[Payload.COMMAND_SIZE];
            head.get(name);
            String command = Payload.commandOf(name);
            long size = Integer.toUnsignedLong(Integer.reverseBytes(head.getInt()));
            int checksum = head.getInt();
            if (size > PAYLOAD_MAX) {
                return Optional.of(new InvalidFrame(
                        FrameError.OVERSIZE,
                        command,
                        "a message '" + command + "' of " + size + " bytes, the limit is " + PAYLOAD_MAX,
                        takeAll(in)));
            } else if (head.remaining() < size) {
                if (head.remaining() < PART) {
                    return Optional.empty();
                }
                PartialFrame frame = new PartialFrame(in, (int) size);
                partial = Optional.of(frame);
                return nextPart(frame, in);
            }
            byte[] payload = new byte[(int) size];
            head.get(payload);
            ByteString evidence = firstOf(in);
            in.position(head.position());
            return Optional.of(understood(command, payload, checksum, evidence));
        }

        private BitcoinMessage understood(String command, byte[] payload, int checksum, ByteString evidence) {
            int computed = Payload.checksum(payload);
            if (checksum != computed) {
                HexFormat hex = HexFormat.of();
                return new InvalidFrame(
                        FrameError.WRONG_CHECKSUM,
                        command,
                        "the checksum of '" + command + "' is " + hex.toHexDigits(checksum) + ", that of its "
                                + payload.length + " bytes is " + hex.toHexDigits(computed),
                        evidence);
            }
            try {
                Optional<String> excess = Payload.excess(command, payload);
                return excess.isPresent()
                        ? new InvalidFrame(FrameError.LIST_TOO_LONG, command, excess.get(), evidence)
                        : Payload.read(command, payload);
            } catch (MalformedMessageException e) {
                return new InvalidFrame(
                        FrameError.MALFORMED_PAYLOAD,
                        command,
                        "the payload of '" + command + "' is malformed: " + e.getMessage(),
                        evidence);
            }
        }

        private InvalidFrame otherMagic(int magic, ByteBuffer in) {
            String expected = HexFormat.of().toHexDigits(network.magic());
            Optional<BitcoinNetwork> other = BitcoinNetwork.ofMagic(magic);
            ByteString evidence = takeAll(in);
            return other.map(its -> new InvalidFrame(
                            FrameError.OTHER_NETWORK,
                            "",
                            "a message of the network " + its + " (magic "
                                    + HexFormat.of().toHexDigits(magic) + "), not of " + network + " ("
                                    + expected + ")",
                            evidence))
                    .orElseGet(() -> new InvalidFrame(
                            FrameError.NO_MAGIC,
                            "",
                            "bytes that start with " + HexFormat.of().toHexDigits(magic) + " instead of the magic "
                                    + expected + " of " + network
                                    + ": another protocol, or an encrypted handshake (BIP 324)",
                            evidence));
        }

        private static ByteString firstOf(ByteBuffer in) {
            byte[] first = new byte[Math.min(in.remaining(), EVIDENCE_MAX)];
            in.duplicate().get(first);
            return ByteString.of(first);
        }

        /// Skips all available bytes and returns the first ones.
        private static ByteString takeAll(ByteBuffer in) {
            ByteString first = firstOf(in);
            in.position(in.limit());
            return first;
        }
    }
}
