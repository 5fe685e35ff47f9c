package dsim.codec;

import dsim.actor.Address;
import dsim.random.Mix;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// An optional value: 1 and the value, or 0.
final class OptionalCodec extends Schema {

    private final Schema content;
    private final Function<Object, Optional<?>> toOptional;
    private final Function<Optional<?>, Object> fromOptional;

    /// A codec of a type that can be converted to [Optional] and back.
    OptionalCodec(
            Class<?> type,
            Schema content,
            Function<Object, Optional<?>> toOptional,
            Function<Optional<?>, Object> fromOptional) {
        super(type.getName(), type.getSimpleName() + "<" + content + ">", 1, addMaxSizes(1, content.maxSize()));
        this.content = content;
        this.toOptional = toOptional;
        this.fromOptional = fromOptional;
    }

    @Override
    public void write(Object value, ByteSink out) {
        Optional<?> optional = toOptional.apply(value);
        out.putByte(optional.isPresent() ? 1 : 0);
        if (optional.isPresent()) {
            content.write(optional.get(), out);
        }
    }

    @Override
    Object replace(Object value, UnaryOperator<Address> replacement) {
        return fromOptional.apply(
                toOptional.apply(value).map(present -> content.replaceAddresses(present, replacement)));
    }

    @Override
    public int size(Object value) {
        Optional<?> optional = toOptional.apply(value);
        return optional.isPresent() ? Math.addExact(1, content.size(optional.get())) : 1;
    }

    @Override
    long hash(long state, Object value) {
        Optional<?> optional = toOptional.apply(value);
        return optional.isPresent() ? content.hash(Mix.step(state, 1), optional.get()) : Mix.step(state, 0);
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        return fromOptional.apply(in.takeByte() == 0 ? Optional.empty() : Optional.of(content.parse(in)));
    }
}
