package dsim.wire;

import dsim.actor.Address;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import dsim.shape.ByteSink;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A {@link Wire} of a user's program as a transport. */
@SuppressWarnings("deprecation") // adapts the deprecated types
record WireTransport<M>(Wire<M> wire) implements Transport<M> {

    @Override
    public Kind kind() {
        return Kind.valueOf(wire.kind().name());
    }

    @Override
    public dsim.codec.Codec<M> codec(Address self) {
        return new WireCodec<>(wire.codec(self));
    }

    @Override
    public boolean carriesSender() {
        return wire.carriesSender();
    }

    @Override
    public int frameLimit() {
        return wire.frameLimit();
    }

    @Override
    public int maxFrameSize(Address self) {
        return wire.longest(self);
    }

    @Override
    public int size(Address self, M message) {
        return wire.size(self, message);
    }

    private record WireCodec<M>(Codec<M> codec) implements dsim.codec.Codec<M> {

        @Override
        public void encode(M message, dsim.codec.ByteSink out) {
            ByteSink frame = new ByteSink();
            codec.encode(message, frame);
            out.putBytes(frame.toByteArray());
        }

        @Override
        public Optional<Decoded<M>> decode(ByteBuffer in) throws MalformedMessageException {
            return codec.decode(in).map(this::decoded);
        }

        @Override
        public Optional<Decoded<M>> decodeLast(ByteBuffer in) throws MalformedMessageException {
            return codec.decodeLast(in).map(this::decoded);
        }

        private Decoded<M> decoded(Received<M> received) {
            return new Decoded<>(received.from(), received.message());
        }
    }
}
