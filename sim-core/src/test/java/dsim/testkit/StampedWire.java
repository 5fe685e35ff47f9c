package dsim.testkit;

import dsim.actor.Address;
import dsim.codec.ByteSink;
import dsim.codec.ByteSource;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.Schema;
import dsim.codec.Transport;
import dsim.testkit.HostContract.Word;
import java.nio.ByteBuffer;
import java.util.Optional;

/// A stream whose codec has state and differs between the two sides. Each frame states its position and whether its
/// side spoke first, so a codec that was lost, shared or swapped refuses the frame.
record StampedWire() implements Transport<Word> {

    private static final Schema WORDS = Schema.of(Word.class);
    private static final int HEADER_BYTES = 8;

    @Override
    public Codec<Word> codec(Address self) {
        return new Codec<>() {
            private boolean isClient;
            private int written;
            private int read;

            @Override
            public void encode(Word message, ByteSink out) {
                isClient |= read == 0;
                written++;
                out.putInt(WORDS.size(message));
                out.putInt(isClient ? written : -written);
                WORDS.write(message, out);
            }

            @Override
            public Optional<Decoded<Word>> decode(ByteBuffer in) throws MalformedMessageException {
                if (in.remaining() < HEADER_BYTES || in.remaining() < HEADER_BYTES + in.getInt(in.position())) {
                    return Optional.empty();
                }
                byte[] body = new byte[in.getInt()];
                read++;
                if (in.getInt() != (isClient ? -read : read)) {
                    throw new MalformedMessageException("a frame for another codec");
                }
                in.get(body);
                return Optional.of(new Decoded<>(Optional.empty(), (Word) WORDS.read(ByteSource.of(body))));
            }
        };
    }
}
