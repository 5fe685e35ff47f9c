package dsim.codec;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.codec.RecordCodec.Component;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The schemas of arrays and of the JDK's collections, which a [Copied] record may contain.
///
/// A decoded collection behaves like the original: it has the same order, and stays sorted if the original was sorted.
/// So the encoding is one byte for the kind of collection, followed by the elements in their order.
final class MutableCodecs {

    /// The collections of a type, and the factory of their copies.
    private record Kind<C>(Class<?> type, Supplier<C> factory) {}

    /// A collection has the first kind that fits it. The positions in these two lists are a stored format.
    @SuppressWarnings("JdkObsolete") // the user has chosen a LinkedList
    private static final ImmutableList<Kind<Collection<Object>>> COLLECTIONS = ImmutableList.of(
            new Kind<>(SortedSet.class, TreeSet::new),
            new Kind<>(EnumSet.class, TreeSet::new),
            new Kind<>(Set.class, LinkedHashSet::new),
            new Kind<>(PriorityQueue.class, PriorityQueue::new),
            new Kind<>(LinkedList.class, LinkedList::new),
            new Kind<>(Queue.class, ArrayDeque::new),
            new Kind<>(Collection.class, ArrayList::new));

    private static final ImmutableList<Kind<Map<Object, Object>>> MAPS = ImmutableList.of(
            new Kind<>(SortedMap.class, TreeMap::new),
            new Kind<>(EnumMap.class, TreeMap::new),
            new Kind<>(Map.class, LinkedHashMap::new));

    private MutableCodecs() {}

    static Schema array(Class<?> type, Schema element) {
        Function<Object, List<?>> toElements = array -> {
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < Array.getLength(array); i++) {
                elements.add(requirePresent(Array.get(array, i)));
            }
            return elements;
        };
        return new CollectionCodec(type, element, toElements, elements -> {
            Object array = Array.newInstance(type.getComponentType(), elements.size());
            for (int i = 0; i < elements.size(); i++) {
                Array.set(array, i, elements.get(i));
            }
            return array;
        });
    }

    /// The schema of a collection; empty if dsim cannot create a collection of this type.
    static Optional<Schema> collection(Class<?> type, Schema element) {
        Function<Object, @Nullable Object> toElements = value -> ((Collection<?>) value)
                .stream().map(MutableCodecs::requirePresent).toList();
        return withKind(type, COLLECTIONS, element, toElements, Collection::add);
    }

    /// The schema of a map; empty if dsim cannot create a map of this type.
    static Optional<Schema> map(Class<?> type, Schema key, Schema value) {
        Function<Object, @Nullable Object> toEntries = map -> ((Map<?, ?>) map)
                .entrySet().stream()
                        .map(entry ->
                                Maps.immutableEntry(requirePresent(entry.getKey()), requirePresent(entry.getValue())))
                        .toList();
        return withKind(type, MAPS, StandardCodecs.entry(key, value), toEntries, (copy, each) -> {
            Map.Entry<?, ?> entry = (Map.Entry<?, ?>) each;
            copy.put(entry.getKey(), entry.getValue());
        });
    }

    private static <C> Optional<Schema> withKind(
            Class<?> type,
            List<Kind<C>> kinds,
            Schema element,
            Function<Object, @Nullable Object> toElements,
            BiConsumer<C, Object> add) {
        if (kinds.stream().noneMatch(kind -> type.isInstance(kind.factory().get()))) {
            return Optional.empty();
        }
        Function<Object, @Nullable Object> toKind = value -> {
            requireNaturalOrder(value);
            return (byte) Iterables.indexOf(kinds, kind -> kind.type().isInstance(value));
        };
        ImmutableList<Component> parts = ImmutableList.of(
                new Component(
                        type, "kind", toKind, StandardCodecs.of(byte.class).orElseThrow()),
                new Component(type, "elements", toElements, StandardCodecs.list(element)));
        RecordCodec.Constructor create = values -> {
            C copy = kinds.get((byte) values[0]).factory().get();
            ((List<?>) values[1]).forEach(each -> add.accept(copy, each));
            return type.cast(copy);
        };
        return Optional.of(new RecordCodec(type, parts, create, null));
    }

    private static void requireNaturalOrder(Object collection) {
        Comparator<?> order = switch (collection) {
            case SortedSet<?> set -> set.comparator();
            case SortedMap<?, ?> map -> map.comparator();
            case PriorityQueue<?> queue -> queue.comparator();
            default -> null;
        };
        if (order != null && !order.equals(Comparator.naturalOrder())) {
            throw new IllegalArgumentException("a copy of a collection would lose its comparator:"
                    + " let the elements implement Comparable, or use a List");
        }
    }

    private static Object requirePresent(@Nullable Object element) {
        if (element == null) {
            throw new IllegalArgumentException("an array or a collection contains null: use an Optional");
        }
        return element;
    }
}
