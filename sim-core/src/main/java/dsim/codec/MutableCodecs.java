package dsim.codec;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.primitives.UnsignedBytes;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The schemas of arrays and of the JDK's collections, which a [Copied] record may contain.
///
/// The order of a hash table may differ between processes. So sets and maps are encoded in ascending order of their
/// elements or keys. Records have no natural order, and are sorted by their encodings.
final class MutableCodecs {

    /// A declared type is read as the first of these collections that fits it.
    @SuppressWarnings("JdkObsolete") // the user has declared a LinkedList
    private static final ImmutableList<Supplier<Collection<Object>>> COLLECTIONS =
            ImmutableList.of(ArrayList::new, ArrayDeque::new, LinkedList::new, LinkedHashSet::new, TreeSet::new);

    private static final ImmutableList<Supplier<Map<Object, Object>>> MAPS =
            ImmutableList.of(LinkedHashMap::new, TreeMap::new);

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
        Comparator<Object> order = orderOf(element);
        Function<Object, List<?>> toElements = value -> {
            if (value instanceof PriorityQueue) {
                throw new IllegalArgumentException("a copy of a PriorityQueue would lose its order: use a List");
            }
            List<Object> elements = new ArrayList<>((Collection<?>) value);
            elements.forEach(MutableCodecs::requirePresent);
            if (value instanceof Set) {
                elements.sort(order);
            }
            return elements;
        };
        return firstOfType(COLLECTIONS, type)
                .map(factory -> new CollectionCodec(type, element, toElements, elements -> {
                    Collection<Object> copy = factory.get();
                    copy.addAll(elements);
                    return copy;
                }));
    }

    /// The schema of a map; empty if dsim cannot create a map of this type.
    static Optional<Schema> map(Class<?> type, Schema key, Schema value) {
        Comparator<Object> order = orderOf(key);
        Function<Object, List<?>> toEntries = map -> ((Map<?, ?>) map)
                .entrySet().stream()
                        .map(entry ->
                                Maps.immutableEntry(requirePresent(entry.getKey()), requirePresent(entry.getValue())))
                        .sorted(Map.Entry.comparingByKey(order))
                        .toList();
        return firstOfType(MAPS, type)
                .map(factory -> new CollectionCodec(type, StandardCodecs.entry(key, value), toEntries, entries -> {
                    Map<Object, Object> copy = factory.get();
                    for (Object each : entries) {
                        Map.Entry<?, ?> entry = (Map.Entry<?, ?>) each;
                        copy.put(entry.getKey(), entry.getValue());
                    }
                    return copy;
                }));
    }

    private static <T> Optional<Supplier<T>> firstOfType(List<Supplier<T>> factories, Class<?> type) {
        return factories.stream().filter(each -> type.isInstance(each.get())).findFirst();
    }

    @SuppressWarnings("unchecked") // only the enums of a sealed interface differ in their class
    private static Comparator<Object> orderOf(Schema element) {
        Comparator<Object> byEncoding =
                Comparator.comparing(element::encode, UnsignedBytes.lexicographicalComparator());
        return (one, other) -> one instanceof Comparable && !(one instanceof Record) && !(element instanceof UnionCodec)
                ? ((Comparable<Object>) one).compareTo(other)
                : byEncoding.compare(one, other);
    }

    private static Object requirePresent(@Nullable Object element) {
        if (element == null) {
            throw new IllegalArgumentException("an array or a collection contains null: use an Optional");
        }
        return element;
    }
}
