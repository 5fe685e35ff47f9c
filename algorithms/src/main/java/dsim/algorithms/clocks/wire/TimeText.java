package dsim.algorithms.clocks.wire;

import dsim.actor.Address;
import dsim.algorithms.clocks.wire.CristianMessage.TimeReply;
import dsim.algorithms.clocks.wire.CristianMessage.TimeRequest;
import dsim.algorithms.clocks.wire.TimeFormat.Dialect;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/// Time as the programs of the course send it: text on a TCP connection, without length or end mark.
record TimeText(Dialect dialect, Zone zone) implements Transport<CristianMessage> {

    /// A client of [Dialect#TEXT] connects and sends nothing.
    @Override
    public Optional<CristianMessage> onAccept() {
        return dialect == Dialect.TEXT ? Optional.of(new TimeRequest(0)) : Optional.empty();
    }

    @Override
    public Codec<CristianMessage> codec(Address self) {
        return new TextCodec();
    }

    /// One side of a connection. The side that has sent a request reads an answer.
    private final class TextCodec implements Codec<CristianMessage> {

        private boolean isClient;

        @Override
        public void encode(CristianMessage message, ByteSink out) {
            if (message instanceof TimeReply reply) {
                out.putBytes(text(reply.clock()).getBytes(StandardCharsets.US_ASCII));
            } else {
                isClient = true;
                if (dialect == Dialect.EPOCH) {
                    out.putBytes("0.0".getBytes(StandardCharsets.US_ASCII));
                }
            }
        }

        private String text(Instant clock) {
            return dialect == Dialect.EPOCH ? PythonTime.seconds(clock) : PythonTime.text(clock, zone.id());
        }

        @Override
        public Optional<Decoded<CristianMessage>> decode(ByteBuffer in) throws MalformedMessageException {
            Optional<Instant> time =
                    dialect == Dialect.EPOCH ? PythonTime.readSeconds(in) : PythonTime.readText(in, zone.id());
            return time.map(
                    clock -> new Decoded<>(Optional.empty(), isClient ? new TimeReply(0, clock) : new TimeRequest(0)));
        }
    }
}
