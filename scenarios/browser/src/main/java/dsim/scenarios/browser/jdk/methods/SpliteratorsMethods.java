package dsim.scenarios.browser.jdk.methods;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.Spliterator;
import java.util.function.Consumer;

/// Replaces methods of [java.util.Spliterators].
public final class SpliteratorsMethods {

    private SpliteratorsMethods() {}

    public static <T> Spliterator<T> emptySpliterator() {
        return new ArrayList<T>().spliterator();
    }

    public static PrimitiveIterator.OfInt iterator(Spliterator.OfInt elements) {
        return Arrays.stream(Ints.toArray(all(elements))).iterator();
    }

    public static PrimitiveIterator.OfLong iterator(Spliterator.OfLong elements) {
        return Arrays.stream(Longs.toArray(all(elements))).iterator();
    }

    public static PrimitiveIterator.OfDouble iterator(Spliterator.OfDouble elements) {
        return Arrays.stream(Doubles.toArray(all(elements))).iterator();
    }

    private static <T> List<T> all(Spliterator<T> elements) {
        List<T> all = new ArrayList<>();
        elements.forEachRemaining((Consumer<T>) all::add);
        return all;
    }

    public static Spliterator.OfLong spliterator(long[] elements, int from, int to, int characteristics) {
        return Arrays.stream(elements, from, to).spliterator();
    }
}
