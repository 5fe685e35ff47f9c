package dsim.codec;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.random.Mix;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// A collection: the number of elements, then the elements in iteration order. A map is a collection of entries.
final class CollectionCodec extends Schema {

    private final Class<?> type;
    private final Schema element;
    private final Function<Object, List<?>> toElements;
    private final Function<List<Object>, Object> fromElements;

    /// A codec of a collection type.
    ///
    /// @param element at least one byte long, so that a count cannot exceed the bytes that follow
    /// @param toElements the elements in iteration order, in a list with random access
    /// @param fromElements throws a [RuntimeException] if the elements are invalid
    CollectionCodec(
            Class<?> type,
            Schema element,
            Function<Object, List<?>> toElements,
            Function<List<Object>, Object> fromElements) {
        super(type.getName(), type.getSimpleName() + "<" + element + ">", 1, UNBOUNDED);
        this.type = type;
        this.element = element;
        this.toElements = toElements;
        this.fromElements = fromElements;
    }

    @Override
    public void write(Object value, ByteSink out) {
        List<?> elements = toElements.apply(value);
        out.putVarint(elements.size());
        for (int i = 0; i < elements.size(); i++) {
            element.write(elements.get(i), out);
        }
    }

    @Override
    Object replace(Object value, UnaryOperator<Address> replacement) {
        return fromElements.apply(toElements.apply(value).stream()
                .map(each -> element.replaceAddresses(each, replacement))
                .collect(ImmutableList.toImmutableList()));
    }

    @Override
    public int size(Object value) {
        List<?> elements = toElements.apply(value);
        int size = ByteSink.varintSize(elements.size());
        if (element.hasFixedSize()) {
            return Math.addExact(size, Math.multiplyExact(elements.size(), element.minSize()));
        }
        for (int i = 0; i < elements.size(); i++) {
            size = Math.addExact(size, element.size(elements.get(i)));
        }
        return size;
    }

    @Override
    long hash(long before, Object value) {
        List<?> elements = toElements.apply(value);
        long state = Mix.step(before, elements.size());
        for (int i = 0; i < elements.size(); i++) {
            state = element.hash(state, elements.get(i));
        }
        return state;
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        int from = in.position();
        int count = in.takeCount(element.minSize());
        ImmutableList.Builder<Object> elements = ImmutableList.builderWithExpectedSize(count);
        for (int i = 0; i < count; i++) {
            elements.add(element.parse(in));
        }
        try {
            return fromElements.apply(elements.build());
        } catch (RuntimeException e) {
            throw new MalformedMessageException(
                    "no " + type.getSimpleName() + " at byte " + from + ": " + e.getMessage(), e);
        }
    }
}
