package dsim.codec;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Primitives;
import dsim.random.Mix;

/// A primitive or its box.
final class ScalarCodec extends Schema {

    private interface Reader {
        Object read(ByteSource in) throws MalformedMessageException;
    }

    static final ImmutableList<ScalarCodec> ALL = ImmutableList.of(
            new ScalarCodec(boolean.class, 1, in -> in.takeByte() != 0),
            new ScalarCodec(byte.class, Byte.BYTES, ByteSource::takeByte),
            new ScalarCodec(short.class, Short.BYTES, ByteSource::takeShort),
            new ScalarCodec(char.class, Character.BYTES, in -> (char) in.takeShort()),
            new ScalarCodec(int.class, Integer.BYTES, ByteSource::takeInt),
            new ScalarCodec(long.class, Long.BYTES, ByteSource::takeLong),
            new ScalarCodec(float.class, Float.BYTES, in -> Float.intBitsToFloat(in.takeInt())),
            new ScalarCodec(double.class, Double.BYTES, in -> Double.longBitsToDouble(in.takeLong())));

    private final Class<?> primitive;
    private final Reader reader;

    private ScalarCodec(Class<?> primitive, int size, Reader reader) {
        super(primitive.getName(), primitive.getName(), size, size);
        this.primitive = primitive;
        this.reader = reader;
    }

    static long hashBits(long state, long bits) {
        return Mix.step(state, bits);
    }

    static long hashDouble(long state, double value) {
        return Mix.step(state, Double.doubleToLongBits(value));
    }

    @Override
    public void write(Object value, ByteSink out) {
        if (value instanceof Float number) {
            out.putFloat(number);
        } else if (value instanceof Double number) {
            out.putDouble(number);
        } else {
            switch (minSize()) {
                case 1 -> out.putByte((int) bits(value));
                case Short.BYTES -> out.putShort((int) bits(value));
                case Integer.BYTES -> out.putInt((int) bits(value));
                default -> out.putLong(bits(value));
            }
        }
    }

    @Override
    public int size(Object value) {
        return minSize();
    }

    @Override
    long hash(long state, Object value) {
        return value instanceof Float || value instanceof Double
                ? hashDouble(state, ((Number) value).doubleValue())
                : hashBits(state, bits(value));
    }

    /// A boolean, character or integer as a long.
    private static long bits(Object value) {
        if (value instanceof Boolean bit) {
            return bit ? 1 : 0;
        }
        return value instanceof Character character ? character : ((Number) value).longValue();
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        return reader.read(in);
    }

    boolean isFor(Class<?> type) {
        return type == primitive || type == Primitives.wrap(primitive);
    }
}
