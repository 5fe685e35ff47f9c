package dsim.algorithms.torrent.wire;

import com.google.common.base.Ascii;
import com.google.common.primitives.Ints;
import dsim.actor.ByteString;
import dsim.codec.ByteSink;
import dsim.codec.MalformedMessageException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/// The body of a response of HTTP: with a length, in chunks, or up to the end of the connection; plain or compressed.
final class HttpBody {

    private static final int SIZE_MAX = 1 << 19;
    private static final short GZIP_MAGIC = 0x1f8b;

    private HttpBody() {}

    /// Reads a body; empty if it is incomplete, and then the position is undefined.
    ///
    /// @param isWhole whether the server has closed the connection
    static Optional<ByteString> read(HttpHead head, ByteBuffer in, boolean isWhole) throws MalformedMessageException {
        Integer stated = Ints.tryParse(head.field("Content-Length").orElse(""));
        Optional<byte[]> body;
        if (Ascii.toLowerCase(head.field("Transfer-Encoding").orElse("")).contains("chunked")) {
            body = chunks(in);
        } else if (stated != null) {
            body = take(in, stated);
        } else {
            body = isWhole ? take(in, in.remaining()) : Optional.empty();
        }
        return body.isPresent() ? Optional.of(ByteString.of(unpacked(body.get()))) : Optional.empty();
    }

    private static Optional<byte[]> take(ByteBuffer in, int size) throws MalformedMessageException {
        if (size < 0 || size > SIZE_MAX) {
            throw new MalformedMessageException("an answer of " + size + " bytes");
        } else if (in.remaining() < size) {
            return Optional.empty();
        }
        byte[] bytes = new byte[size];
        in.get(bytes);
        return Optional.of(bytes);
    }

    private static Optional<byte[]> chunks(ByteBuffer in) throws MalformedMessageException {
        ByteSink body = new ByteSink();
        for (Optional<String> line = line(in); line.isPresent(); line = line(in)) {
            Integer size = Ints.tryParse(line.get().split(";", 2)[0].strip(), 16);
            if (size == null) {
                throw new MalformedMessageException("a chunk without a size");
            } else if (size == 0) {
                return skipTrailer(in) ? Optional.of(body.toByteArray()) : Optional.empty();
            }
            Optional<byte[]> chunk = take(in, size);
            if (chunk.isEmpty() || line(in).isEmpty()) {
                break;
            }
            body.putBytes(chunk.get());
        }
        return Optional.empty();
    }

    /// Reads up to an empty line; false if there is none yet.
    private static boolean skipTrailer(ByteBuffer in) {
        Optional<String> line = line(in);
        while (line.isPresent() && !line.get().isEmpty()) {
            line = line(in);
        }
        return line.isPresent();
    }

    private static Optional<String> line(ByteBuffer in) {
        StringBuilder line = new StringBuilder();
        while (in.hasRemaining()) {
            char next = (char) in.get();
            if (next == '\n') {
                return Optional.of(line.toString().strip());
            }
            line.append(next);
        }
        return Optional.empty();
    }

    private static byte[] unpacked(byte[] body) throws MalformedMessageException {
        if (body.length < Short.BYTES || ByteBuffer.wrap(body).getShort() != GZIP_MAGIC) {
            return body;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
            byte[] plain = in.readNBytes(SIZE_MAX + 1);
            if (plain.length > SIZE_MAX) {
                throw new MalformedMessageException("an answer of more than " + SIZE_MAX + " bytes");
            }
            return plain;
        } catch (IOException e) {
            throw new MalformedMessageException("the compressed answer is damaged", e);
        }
    }
}
