package dsim.algorithms.gcd.wire;

import dsim.actor.ByteString;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import java.nio.ByteBuffer;
import java.util.Optional;

/// Sends and receives bytes unchanged.
public final class RawCodec implements Codec<RawMessage> {

    @Override
    public void encode(RawMessage message, ByteSink out) {
        out.putBytes(message.bytes());
    }

    @Override
    public Optional<Decoded<RawMessage>> decode(ByteBuffer in) {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        return bytes.length == 0
                ? Optional.empty()
                : Optional.of(new Decoded<>(Optional.empty(), new RawMessage(ByteString.of(bytes))));
    }
}
