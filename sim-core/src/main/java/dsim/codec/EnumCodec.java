package dsim.codec;

import com.google.common.collect.ImmutableList;
import dsim.random.Mix;
import java.util.Arrays;
import java.util.stream.Collectors;

/// An enum constant: its ordinal.
@SuppressWarnings("EnumOrdinal") // the order of the constants is part of the signature
final class EnumCodec extends Schema {

    private final Class<?> type;
    private final ImmutableList<Object> constants;

    private EnumCodec(Class<?> type, ImmutableList<Object> constants, String names) {
        super(
                type.getSimpleName(),
                type.getSimpleName() + "(" + names + ")",
                1,
                ByteSink.varintSize(constants.size() - 1));
        this.type = type;
        this.constants = constants;
    }

    static EnumCodec ofConstants(Class<?> type) {
        ImmutableList<Object> constants = ImmutableList.copyOf(type.getEnumConstants());
        String names = Arrays.stream(type.getEnumConstants())
                .map(constant -> ((Enum<?>) constant).name())
                .collect(Collectors.joining(","));
        return new EnumCodec(type, constants, names);
    }

    @Override
    public void write(Object value, ByteSink out) {
        out.putVarint(((Enum<?>) value).ordinal());
    }

    @Override
    public int size(Object value) {
        return ByteSink.varintSize(((Enum<?>) value).ordinal());
    }

    @Override
    long hash(long state, Object value) {
        return Mix.step(state, ((Enum<?>) value).ordinal());
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        int ordinal = in.takeVarint();
        if (ordinal >= constants.size()) {
            throw new MalformedMessageException(
                    "constant " + ordinal + " where " + type.getSimpleName() + " has " + constants.size());
        }
        return constants.get(ordinal);
    }
}
