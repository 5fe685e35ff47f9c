package dsim.shape;

import java.nio.ByteBuffer;

/** @deprecated use {@link dsim.codec.ByteSource} */
@Deprecated(since = "0.2.0")
public record ByteSource(dsim.codec.ByteSource source) {

    public static ByteSource of(ByteBuffer buffer) {
        return new ByteSource(dsim.codec.ByteSource.of(buffer));
    }

    public static ByteSource of(byte[] bytes) {
        return new ByteSource(dsim.codec.ByteSource.of(bytes));
    }

    public int position() {
        return source.position();
    }

    public int remaining() {
        return source.remaining();
    }

    public byte takeByte() throws MalformedMessageException {
        return MalformedMessageException.translating(source::takeByte);
    }

    public short takeShort() throws MalformedMessageException {
        return MalformedMessageException.translating(source::takeShort);
    }

    public int takeInt() throws MalformedMessageException {
        return MalformedMessageException.translating(source::takeInt);
    }

    public long takeLong() throws MalformedMessageException {
        return MalformedMessageException.translating(source::takeLong);
    }

    public int takeVarint() throws MalformedMessageException {
        return MalformedMessageException.translating(source::takeVarint);
    }

    public int takeCount(int minSize) throws MalformedMessageException {
        return MalformedMessageException.translating(() -> source.takeCount(minSize));
    }

    public byte[] takeBytes(int count) throws MalformedMessageException {
        return MalformedMessageException.translating(() -> source.takeBytes(count));
    }

    public void end() throws MalformedMessageException {
        MalformedMessageException.translating(() -> {
            source.end();
            return source;
        });
    }
}
