package dsim.codec;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Ordering;
import com.google.common.primitives.ImmutableIntArray;
import com.google.common.primitives.ImmutableLongArray;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dsim.actor.Address;
import dsim.actor.Blob;
import dsim.actor.ByteString;
import dsim.codec.RecordCodec.Component;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The schemas of the types that messages are composed of.
final class StandardCodecs {

    private StandardCodecs() {}

    /// The schema of a type without type parameters; empty if it is not a standard type.
    static Optional<Schema> of(Class<?> type) {
        Optional<Schema> scalar = ScalarCodec.ALL.stream()
                .filter(codec -> codec.isFor(type))
                .map(codec -> (Schema) codec)
                .findFirst();
        return scalar.isPresent() ? scalar : Optional.ofNullable(BY_TYPE.get(type));
    }

    private static final Schema INT = scalar(int.class);
    private static final Schema LONG = scalar(long.class);

    private static final ImmutableMap<Class<?>, Schema> BY_TYPE = ImmutableMap.<Class<?>, Schema>builder()
            .put(String.class, new TextCodec())
            .put(ByteString.class, BytesCodec.ofByteString())
            .put(Blob.class, blob())
            .put(BigInteger.class, BytesCodec.ofBigInteger())
            .put(Address.class, new AddressCodec())
            .put(Duration.class, duration())
            .put(Instant.class, instant())
            .put(OptionalInt.class, optionalInt())
            .put(OptionalLong.class, optionalLong())
            .put(OptionalDouble.class, optionalDouble())
            .put(
                    ImmutableIntArray.class,
                    new CollectionCodec(
                            ImmutableIntArray.class,
                            INT,
                            value -> ((ImmutableIntArray) value).asList(),
                            elements -> ImmutableIntArray.copyOf(Ints.toArray(typed(elements)))))
            .put(
                    ImmutableLongArray.class,
                    new CollectionCodec(
                            ImmutableLongArray.class,
                            LONG,
                            value -> ((ImmutableLongArray) value).asList(),
                            elements -> ImmutableLongArray.copyOf(Longs.toArray(typed(elements)))))
            .buildOrThrow();

    private static Schema scalar(Class<?> primitive) {
        return ScalarCodec.ALL.stream()
                .filter(codec -> codec.isFor(primitive))
                .findFirst()
                .orElseThrow();
    }

    private static Schema blob() {
        return new RecordCodec(
                Blob.class,
                ImmutableList.of(
                        new Component(Blob.class, "length", value -> ((Blob) value).length(), INT),
                        new Component(Blob.class, "hash", value -> ((Blob) value).hash(), LONG)),
                parts -> Blob.of((int) parts[0], (long) parts[1]),
                null);
    }

    private static Schema duration() {
        return time(
                Duration.class,
                new Component(Duration.class, "seconds", value -> ((Duration) value).toSeconds(), LONG),
                new Component(Duration.class, "nanos", value -> ((Duration) value).toNanosPart(), INT),
                parts -> Duration.ofSeconds((long) parts[0], (int) parts[1]));
    }

    private static Schema instant() {
        return time(
                Instant.class,
                new Component(Instant.class, "seconds", value -> ((Instant) value).getEpochSecond(), LONG),
                new Component(Instant.class, "nanos", value -> ((Instant) value).get(ChronoField.NANO_OF_SECOND), INT),
                parts -> Instant.ofEpochSecond((long) parts[0], (int) parts[1]));
    }

    private static Schema time(Class<?> type, Component seconds, Component nanos, RecordCodec.Constructor constructor) {
        return new RecordCodec(type, ImmutableList.of(seconds, nanos), constructor, null);
    }

    private static Schema optionalInt() {
        return new OptionalCodec(
                OptionalInt.class,
                INT,
                value -> ((OptionalInt) value).isPresent()
                        ? Optional.of(((OptionalInt) value).getAsInt())
                        : Optional.empty(),
                value -> value.isPresent() ? OptionalInt.of((int) value.get()) : OptionalInt.empty());
    }

    private static Schema optionalLong() {
        return new OptionalCodec(
                OptionalLong.class,
                LONG,
                value -> ((OptionalLong) value).isPresent()
                        ? Optional.of(((OptionalLong) value).getAsLong())
                        : Optional.empty(),
                value -> value.isPresent() ? OptionalLong.of((long) value.get()) : OptionalLong.empty());
    }

    private static Schema optionalDouble() {
        return new OptionalCodec(
                OptionalDouble.class,
                scalar(double.class),
                value -> ((OptionalDouble) value).isPresent()
                        ? Optional.of(((OptionalDouble) value).getAsDouble())
                        : Optional.empty(),
                value -> value.isPresent() ? OptionalDouble.of((double) value.get()) : OptionalDouble.empty());
    }

    static Schema optional(Schema content) {
        return new OptionalCodec(Optional.class, content, value -> (Optional<?>) value, value -> value);
    }

    static Schema list(Schema element) {
        return new CollectionCodec(ImmutableList.class, element, value -> (List<?>) value, elements -> elements);
    }

    static Schema set(Schema element) {
        return new CollectionCodec(
                ImmutableSet.class, element, value -> ((ImmutableSet<?>) value).asList(), ImmutableSet::copyOf);
    }

    static Schema sortedSet(Schema element) {
        return new CollectionCodec(
                ImmutableSortedSet.class,
                element,
                value -> {
                    ImmutableSortedSet<?> set = (ImmutableSortedSet<?>) value;
                    requireNaturalOrder(set.comparator());
                    return set.asList();
                },
                elements -> ImmutableSortedSet.copyOf(StandardCodecs.<Comparable<Object>>typed(elements)));
    }

    static Schema map(Schema key, Schema value) {
        return new CollectionCodec(
                ImmutableMap.class,
                entry(key, value),
                map -> ((ImmutableMap<?, ?>) map).entrySet().asList(),
                entries -> ImmutableMap.copyOf(StandardCodecs.<Map.Entry<Object, Object>>typed(entries)));
    }

    static Schema sortedMap(Schema key, Schema value) {
        return new CollectionCodec(
                ImmutableSortedMap.class,
                entry(key, value),
                each -> {
                    ImmutableSortedMap<?, ?> map = (ImmutableSortedMap<?, ?>) each;
                    requireNaturalOrder(map.comparator());
                    return map.entrySet().asList();
                },
                entries -> ImmutableSortedMap.copyOf(StandardCodecs.<Map.Entry<Object, Object>>typed(entries)));
    }

    static Schema entry(Schema key, Schema value) {
        return new RecordCodec(
                Map.Entry.class,
                ImmutableList.of(
                        new Component(Map.Entry.class, "key", entry -> ((Map.Entry<?, ?>) entry).getKey(), key),
                        new Component(Map.Entry.class, "value", entry -> ((Map.Entry<?, ?>) entry).getValue(), value)),
                parts -> Maps.immutableEntry(parts[0], parts[1]),
                null);
    }

    private static void requireNaturalOrder(Comparator<?> comparator) {
        if (!comparator.equals(Comparator.naturalOrder()) && !comparator.equals(Ordering.natural())) {
            throw new IllegalArgumentException(
                    "a sorted collection has its own comparator, which cannot be encoded: use the natural order");
        }
    }

    @SuppressWarnings("unchecked")
    private static <E> List<E> typed(List<Object> elements) {
        return (List<E>) elements;
    }
}
