package dsim.wire;

import dsim.actor.Address;
import dsim.codec.RecordTransport;
import dsim.shape.ByteSink;
import dsim.shape.MalformedMessageException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** @deprecated use {@link RecordTransport} */
@Deprecated(since = "0.2.0")
public record RecordWire<M>(RecordTransport<M> asTransport) implements Wire<M> {

    public static <M> RecordWire<M> datagram(Class<M> messages) {
        return new RecordWire<>(RecordTransport.datagram(messages));
    }

    public static <M> RecordWire<M> stream(Class<M> messages) {
        return new RecordWire<>(RecordTransport.stream(messages));
    }

    public RecordWire<M> withLimit(int bytes) {
        return new RecordWire<>(asTransport.withLimit(bytes));
    }

    @Override
    public Kind kind() {
        return Kind.valueOf(asTransport.kind().name());
    }

    @Override
    public boolean carriesSender() {
        return asTransport.carriesSender();
    }

    @Override
    public int frameLimit() {
        return asTransport.frameLimit();
    }

    @Override
    public String name() {
        return asTransport.toString();
    }

    @Override
    public int longest(Address self) {
        return asTransport.maxFrameSize(self);
    }

    @Override
    public Codec<M> codec(Address self) {
        return new FrameCodec<>(asTransport.codec(self));
    }

    @Override
    public String toString() {
        return name();
    }

    private record FrameCodec<M>(dsim.codec.Codec<M> codec) implements Codec<M> {

        @Override
        public void encode(M message, ByteSink out) {
            try {
                codec.encode(message, out);
            } catch (dsim.codec.OversizeException e) {
                throw new OversizeException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public Optional<Received<M>> decode(ByteBuffer in) throws MalformedMessageException {
            return MalformedMessageException.translating(() -> codec.decode(in))
                    .map(decoded -> new Received<>(decoded.from(), decoded.message()));
        }
    }
}
