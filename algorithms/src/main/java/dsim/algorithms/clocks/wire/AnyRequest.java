package dsim.algorithms.clocks.wire;

import dsim.actor.Address;
import dsim.algorithms.clocks.wire.CristianMessage.TimeReply;
import dsim.algorithms.clocks.wire.CristianMessage.TimeRequest;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The side of a server in the dialect `epoch`, as published servers have it: they do not look at the request.
public final class AnyRequest implements Transport<CristianMessage>, Codec<CristianMessage> {

    /// The request that the server receives as soon as a client connects, since a client need not send one.
    public static final TimeRequest CONNECTED = new TimeRequest(-1);

    @Override
    public Optional<CristianMessage> onAccept() {
        return Optional.of(CONNECTED);
    }

    @Override
    public Codec<CristianMessage> codec(Address self) {
        return this;
    }

    @Override
    public void encode(CristianMessage message, ByteSink out) {
        out.putBytes(PythonTime.seconds(((TimeReply) message).clock()).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public Optional<Decoded<CristianMessage>> decode(ByteBuffer in) {
        in.position(in.limit());
        return Optional.of(new Decoded<>(Optional.empty(), new TimeRequest(0)));
    }
}
