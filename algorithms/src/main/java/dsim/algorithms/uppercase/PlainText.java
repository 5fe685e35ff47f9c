package dsim.algorithms.uppercase;

import dsim.actor.Address;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The codec of the course's programs, which send the text in UTF-8 and nothing else: no length, and no end mark.
record PlainText(Kind kind) implements Transport<Text>, Codec<Text> {

    static final PlainText DATAGRAMS = new PlainText(Kind.DATAGRAM);
    static final PlainText STREAMS = new PlainText(Kind.STREAM);

    @Override
    public Codec<Text> codec(Address self) {
        return this;
    }

    @Override
    public void encode(Text message, ByteSink out) {
        out.putBytes(message.text().getBytes(StandardCharsets.UTF_8));
    }

    /// Reads what has arrived, as `recv(2048)` does. An incomplete character waits for the rest of the stream.
    @Override
    public Optional<Decoded<Text>> decode(ByteBuffer in) throws MalformedMessageException {
        int cut = Math.max(0, in.remaining() - Text.MAX_BYTES);
        ByteBuffer read = in.slice(in.position(), in.remaining() - cut);
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CharBuffer text = CharBuffer.allocate(Text.MAX_BYTES);
        boolean isWhole = kind == Kind.DATAGRAM && cut == 0;
        if (decoder.decode(read, text, isWhole).isError()) {
            throw new MalformedMessageException("the text is not UTF-8");
        }
        in.position(cut > 0 ? in.limit() : in.position() + read.position());
        return text.position() == 0 && kind == Kind.STREAM
                ? Optional.empty()
                : Optional.of(
                        new Decoded<>(Optional.empty(), new Text(text.flip().toString(), cut)));
    }
}
