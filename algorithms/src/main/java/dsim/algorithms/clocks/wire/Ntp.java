package dsim.algorithms.clocks.wire;

import dsim.actor.Address;
import dsim.algorithms.clocks.wire.CristianMessage.NoTime;
import dsim.algorithms.clocks.wire.CristianMessage.TimeReply;
import dsim.algorithms.clocks.wire.CristianMessage.TimeRequest;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/// Cristian's messages as datagrams of the Network Time Protocol.
///
/// A server sends two times: when the request arrived, and when the answer left. With their midpoint as T, Cristian's
/// T + RTT/2 gives exactly NTP's offset. The number of the attempt travels as the request's transmit time, which the
/// server repeats as the origin.
///
/// Source: RFC 4330, and RFC 5905, sections 7.3, 7.4 and 14. Known limits: no authentication, and only times from 1968
/// to 2104.
public record Ntp() implements Transport<CristianMessage> {

    public static final int PORT = 123;

    /// The number of requests in one synchronization of a live client.
    public static final int BURST = 4;

    /// The least time between two requests of a burst.
    public static final Duration PAUSE = Duration.ofSeconds(2);

    /// The least time between two synchronizations.
    public static final Duration EVERY_MIN = Duration.ofSeconds(15);

    private static final int SIZE = 48;
    private static final int STRATUM_AT = 1;
    private static final int POLL_AT = 2;
    private static final int PRECISION_AT = 3;
    private static final int REFERENCE_ID_AT = 12;
    private static final int REFERENCE_TIME_AT = 16;
    private static final int ORIGIN_AT = 24;
    private static final int RECEIVED_AT = 32;
    private static final int SENT_AT = 40;

    private static final int VERSION = 4;
    private static final int MODE_CLIENT = 3;
    private static final int MODE_SERVER = 4;
    private static final int LEAP_UNSYNCHRONIZED = 3;
    private static final int STRATUM_MAX = 15;

    /// By custom, the stratum of a server that has only its own clock.
    private static final byte STRATUM_LOCAL = 10;

    /// A microsecond, as a power of two.
    private static final byte PRECISION = -20;

    private static final long SECONDS_1900_TO_1970 = 2_208_988_800L;
    private static final long NANOS = 1_000_000_000;

    @Override
    public Kind kind() {
        return Kind.DATAGRAM;
    }

    @Override
    public Codec<CristianMessage> codec(Address self) {
        return new PacketCodec();
    }

    /// 32 bits of seconds since 1900, which wrap around in 2036, and 32 bits of fraction. Zero would mean that there is
    /// no time.
    private static long timestamp(Instant time) {
        long bits = ((time.getEpochSecond() + SECONDS_1900_TO_1970) << 32) | (((long) time.getNano() << 32) / NANOS);
        return bits == 0 ? 1 : bits;
    }

    /// A timestamp whose top bit is 0 lies after the wrap-around.
    private static Instant time(long timestamp) {
        long seconds = (timestamp >>> 32) + (timestamp < 0 ? 0 : 1L << 32);
        long nanos = ((timestamp & 0xffff_ffffL) * NANOS + (1L << 31)) >>> 32;
        return Instant.ofEpochSecond(seconds - SECONDS_1900_TO_1970, nanos);
    }

    private static int referenceId(String fourLetters) {
        return ByteBuffer.wrap(fourLetters.getBytes(StandardCharsets.US_ASCII)).getInt();
    }

    /// The first byte of a packet.
    private record Flags(int leap, int version, int mode) {

        static Flags of(byte bits) {
            return new Flags((bits >> 6) & 3, (bits >> 3) & 7, bits & 7);
        }

        byte bits() {
            return (byte) ((leap << 6) | (version << 3) | mode);
        }
    }

    /// The packets to and from one peer. An answer repeats the version and the poll interval of the peer's latest
    /// request.
    private static final class PacketCodec implements Codec<CristianMessage> {

        private int version = VERSION;
        private byte poll;

        @Override
        public void encode(CristianMessage message, ByteSink out) {
            ByteBuffer packet = ByteBuffer.allocate(SIZE);
            switch (message) {
                case TimeRequest request ->
                    packet.put(new Flags(0, VERSION, MODE_CLIENT).bits()).putLong(SENT_AT, request.attempt());
                case TimeReply reply -> {
                    long now = timestamp(reply.clock());
                    packet.put(new Flags(0, version, MODE_SERVER).bits())
                            .put(STRATUM_AT, STRATUM_LOCAL)
                            .put(POLL_AT, poll)
                            .put(PRECISION_AT, PRECISION)
                            .putInt(REFERENCE_ID_AT, referenceId("LOCL"))
                            .putLong(REFERENCE_TIME_AT, now)
                            .putLong(ORIGIN_AT, reply.attempt())
                            .putLong(RECEIVED_AT, now)
                            .putLong(SENT_AT, now);
                }
                case NoTime none ->
                    packet.put(new Flags(LEAP_UNSYNCHRONIZED, version, MODE_SERVER).bits())
                            .putInt(REFERENCE_ID_AT, referenceId(none.reason().name()))
                            .putLong(ORIGIN_AT, none.attempt());
            }
            out.putBytes(packet.array());
        }

        @Override
        public Optional<Decoded<CristianMessage>> decode(ByteBuffer in) throws MalformedMessageException {
            if (in.remaining() < SIZE) {
                throw new MalformedMessageException("an NTP packet has at least " + SIZE + " bytes");
            }
            CristianMessage message = read(in.slice());
            in.position(in.limit()); // skips any extension fields
            return Optional.of(new Decoded<>(Optional.empty(), message));
        }

        private CristianMessage read(ByteBuffer packet) throws MalformedMessageException {
            Flags flags = Flags.of(packet.get(0));
            if (flags.version() < 1 || flags.version() > VERSION) {
                throw new MalformedMessageException("unknown NTP version " + flags.version());
            } else if (flags.mode() == MODE_SERVER) {
                return answer(flags, packet);
            } else if (flags.mode() != MODE_CLIENT) {
                throw new MalformedMessageException("NTP mode " + flags.mode() + " is neither a request nor an answer");
            }
            version = flags.version();
            poll = packet.get(POLL_AT);
            return new TimeRequest(packet.getLong(SENT_AT));
        }

        private static CristianMessage answer(Flags flags, ByteBuffer packet) {
            long attempt = packet.getLong(ORIGIN_AT);
            long received = packet.getLong(RECEIVED_AT);
            long sent = packet.getLong(SENT_AT);
            int stratum = packet.get(STRATUM_AT) & 0xff;
            if (stratum == 0) {
                return new NoTime(attempt, reason(packet.getInt(REFERENCE_ID_AT)));
            } else if (stratum > STRATUM_MAX || flags.leap() == LEAP_UNSYNCHRONIZED || received == 0 || sent == 0) {
                return new NoTime(attempt, NoTime.Reason.INIT);
            }
            return new TimeReply(attempt, time(received + (sent - received) / 2));
        }

        private static NoTime.Reason reason(int referenceId) {
            return Arrays.stream(NoTime.Reason.values())
                    .filter(reason -> referenceId(reason.name()) == referenceId)
                    .findFirst()
                    .orElse(NoTime.Reason.INIT);
        }
    }
}
