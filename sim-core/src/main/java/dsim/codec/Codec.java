package dsim.codec;

import java.nio.ByteBuffer;
import java.util.Optional;

/// Encodes and decodes the messages on one side of a connection. It sees the messages of both directions, so it can
/// decode an answer by the request before it.
///
/// Not thread safe.
///
/// @param <M> the message type
public interface Codec<M> {

    /// Writes the frame of a message. Writes nothing if it throws.
    ///
    /// @throws OversizeException if the frame would exceed the transport's limit
    /// @throws IllegalArgumentException if the message does not belong to the protocol
    void encode(M message, ByteSink out);

    /// Reads the next message if it is complete.
    ///
    /// @param in the bytes received so far on a stream, or one datagram. The position moves to the end of the frame; it
    ///     stays where it is if the frame is incomplete
    /// @return empty if more bytes are needed, which never happens for a datagram
    /// @throws MalformedMessageException if the bytes are not a message, or a datagram continues after its message. The
    ///     remaining bytes are then undefined
    Optional<Decoded<M>> decode(ByteBuffer in) throws MalformedMessageException;

    /// Reads the rest of a stream that the peer has closed. Only a protocol in which the end of the stream completes a
    /// message returns one.
    ///
    /// @param in the bytes for which [#decode] needs more; may be empty
    /// @throws MalformedMessageException if they are not a message
    default Optional<Decoded<M>> decodeLast(ByteBuffer in) throws MalformedMessageException {
        if (in.hasRemaining()) {
            throw new MalformedMessageException(
                    "the stream ends " + in.remaining() + " bytes after the beginning of a message");
        }
        return Optional.empty();
    }

    /// Internal: decodes a message that has arrived after the actor closed the connection, so that a diagram can name
    /// it. The message must not influence other connections.
    default Optional<Decoded<M>> decodeLate(ByteBuffer in) throws MalformedMessageException {
        return decode(in);
    }
}
