package dsim.wire;

import dsim.shape.ByteSink;
import dsim.shape.MalformedMessageException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** @deprecated use {@link dsim.codec.Codec} */
@Deprecated(since = "0.2.0")
public interface Codec<M> {

    void encode(M message, ByteSink out);

    Optional<Received<M>> decode(ByteBuffer in) throws MalformedMessageException;

    default Optional<Received<M>> decodeLast(ByteBuffer in) throws MalformedMessageException {
        if (in.hasRemaining()) {
            throw new MalformedMessageException(
                    "the stream ends " + in.remaining() + " bytes after the beginning of a message");
        }
        return Optional.empty();
    }
}
