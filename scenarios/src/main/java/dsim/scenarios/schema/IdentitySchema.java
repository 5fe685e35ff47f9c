package dsim.scenarios.schema;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Param;
import dsim.algorithm.Range;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The whole numbers of which an algorithm's identity record consists. Creates the record from their values.
public final class IdentitySchema {

    /// One component of an identity.
    public record Part(String name, Range<Long> range, String doc) {

        /// Unless [Param] gives limits, a number may be anything from 0 to the greatest value of its type.
        private static Part of(RecordComponent component) {
            String name = Parameter.nameOf(component);
            long greatest = isInt(component.getType()) ? Integer.MAX_VALUE : Long.MAX_VALUE;
            Param param = component.getAnnotation(Param.class);
            if (param == null) {
                return new Part(name, new Range<>(0L, greatest), "a number that identifies the node");
            }
            long high = param.max().isEmpty() ? greatest : Long.parseLong(param.max());
            long usualLow = high < 0 ? -greatest : 0;
            long low = param.min().isEmpty() ? usualLow : Long.parseLong(param.min());
            return new Part(name, new Range<>(low, high), param.value());
        }
    }

    private final Constructor<? extends Record> constructor;
    private final ImmutableList<Part> parts;

    public IdentitySchema(Class<? extends Record> type) {
        RecordComponent[] components = type.getRecordComponents();
        this.constructor = ConfigSchema.constructor(type, components);
        this.parts = Arrays.stream(components).map(Part::of).collect(ImmutableList.toImmutableList());
    }

    private static boolean isInt(Class<?> type) {
        return type == int.class || type == Integer.class;
    }

    public ImmutableList<Part> parts() {
        return parts;
    }

    /// The components of the identity with this first component; the others are 0.
    public ImmutableList<Long> numbersOf(long first) {
        return Stream.iterate(first, _ -> 0L).limit(parts.size()).collect(ImmutableList.toImmutableList());
    }

    /// Creates an identity from its components.
    public Record ofNumbers(ImmutableList<Long> numbers) {
        Class<?>[] types = constructor.getParameterTypes();
        return ConfigSchema.create(
                constructor,
                IntStream.range(0, types.length)
                        .mapToObj(i -> isInt(types[i]) ? (Object) Math.toIntExact(numbers.get(i)) : numbers.get(i))
                        .toArray());
    }
}
