package dsim.reports.stats;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Longs;
import dsim.document.Numbers;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The sorted distinct values of a sample with their counts. Values are not negative. Immutable.
public final class Tally {

    private final double[] values;

    /// The number of values greater than or equal to each distinct value, followed by 0.
    private final long[] reaching;

    private final boolean whole;

    private Tally(double[] values, long[] counts) {
        this.values = values;
        this.reaching = Arrays.copyOf(counts, counts.length + 1);
        for (int i = counts.length - 1; i >= 0; i--) {
            reaching[i] += reaching[i + 1];
        }
        this.whole = Arrays.stream(values).allMatch(value -> value == StrictMath.rint(value));
    }

    /// Counts values in any order.
    ///
    /// @throws IllegalArgumentException if a value is negative, infinite or NaN
    public static Tally of(double... values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int kinds = (int) IntStream.range(0, sorted.length)
                .filter(i -> i == 0 || sorted[i] != sorted[i - 1])
                .count();
        double[] distinct = new double[kinds];
        long[] counts = new long[kinds];
        int size = 0;
        for (double value : sorted) {
            if (size > 0 && distinct[size - 1] == value) {
                counts[size - 1]++;
            } else {
                distinct[size] = value;
                counts[size] = 1;
                size++;
            }
        }
        return ofCounts(distinct, counts);
    }

    /// Counts integers, such as degrees, in any order.
    ///
    /// @throws IllegalArgumentException if a value is negative
    public static Tally of(int... values) {
        return of(Arrays.stream(values).asDoubleStream().toArray());
    }

    /// Values from 0 up, each with its positive count.
    public static Tally ofCounts(Map<Double, Long> counts) {
        SortedMap<Double, Long> sorted = new TreeMap<>(counts);
        return ofCounts(Doubles.toArray(sorted.keySet()), Longs.toArray(sorted.values()));
    }

    /// Creates a tally from distinct values in ascending order and their counts.
    ///
    /// @throws IllegalArgumentException if a value is negative, infinite or NaN
    static Tally ofCounts(double[] values, long[] counts) {
        for (double value : values) {
            if (!(value >= 0 && value < Double.POSITIVE_INFINITY)) {
                throw new IllegalArgumentException("a value must not be negative: " + Numbers.exact(value));
            }
        }
        return new Tally(values, counts);
    }

    /// The number of values, including repeated ones.
    public long n() {
        return reaching[0];
    }

    /// The number of distinct values.
    public int distinct() {
        return values.length;
    }

    /// The index-th smallest distinct value, from 0.
    public double value(int index) {
        return values[index];
    }

    /// The count of the index-th smallest distinct value.
    public long count(int index) {
        return reaching[index] - reaching[index + 1];
    }

    /// The number of values that are not less than the index-th smallest distinct value.
    public long reaching(int index) {
        return reaching[index];
    }

    /// The index of the first distinct value that is not less than the bound.
    public int indexOf(double bound) {
        int found = Arrays.binarySearch(values, bound);
        return found >= 0 ? found : -found - 1;
    }

    /// Whether all values are integers.
    public boolean isWhole() {
        return whole;
    }
}
