package dsim.sim.socket;

import dsim.actor.Address;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.Transport;
import dsim.trace.Payload;
import java.nio.ByteBuffer;
import java.util.Optional;

/// The transport of programs, for exports: the frame of a message is its bytes.
public record PayloadTransport() implements Transport<Payload>, Codec<Payload> {

    @Override
    public Codec<Payload> codec(Address self) {
        return this;
    }

    @Override
    public void encode(Payload message, ByteSink out) {
        out.putBytes(message.bytes().toByteArray());
    }

    @Override
    public Optional<Decoded<Payload>> decode(ByteBuffer in) {
        throw new UnsupportedOperationException("programs decode their messages themselves");
    }
}
