package dsim.reports.graphfile;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import dsim.reports.table.Cells;
import dsim.reports.table.TableRow;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// One column of a table that may contain the nodes of a graph.
final class ColumnValues {
    /// Seconds or milliseconds since 1970, a date, a time of day, or a duration.
    private static final Pattern TIME = Pattern.compile(
            "1\\d{9}(\\d{3}|\\.\\d+)?|\\d{4}-\\d\\d-\\d\\d.*|\\d+/\\d\\d?/\\d+( .*)?|\\d\\d?:\\d\\d(:[\\d.]+)?|[\\d.]+ ?m?s");

    private static final Pattern FRACTION = Pattern.compile("-?\\d*[.,]0*[1-9]\\d*([eE]-\\d+)?");
    private static final Pattern ATTRIBUTE = Pattern.compile(
            "(weight|value|cost|count|amount|score|rating|capacity|distance|length|latency|delay|rtt|duration|age|sent|received|time|timestamp|date|year|round)s?");

    /// A column with at most so many different values may contain labels or ratings.
    static final int LABELS_MAX = 10;

    /// Hubs make equal cells at least so many times more frequent than they are among the rolls of a die.
    private static final double HUBS_FACTOR = 1.5;

    final int index;
    final String name;
    final List<String> cells;
    final ImmutableMultiset<String> values;

    /// The different values in rising order; empty unless all values are numbers.
    private final double[] numbers;

    ColumnValues(int index, String name, List<TableRow> rows) {
        this.index = index;
        this.name = name;
        this.cells = rows.stream()
                .map(row -> Cells.withoutPointZero(row.cell(index)))
                .toList();
        this.values = ImmutableMultiset.copyOf(cells);
        List<String> filled = values.elementSet().stream()
                .filter(cell -> !Cells.isMissing(cell))
                .toList();
        this.numbers = filled.stream().allMatch(cell -> Cells.isDigits(cell.startsWith("-") ? cell.substring(1) : cell))
                ? filled.stream().mapToDouble(Double::parseDouble).sorted().toArray()
                : new double[0];
    }

    int distinct() {
        return values.elementSet().size();
    }

    /// The value of a numeric column in a row; NaN if the value is missing.
    double numberIn(int row) {
        return Cells.isMissing(cells.get(row)) ? Double.NaN : Double.parseDouble(cells.get(row));
    }

    boolean isNumeric() {
        return numbers.length > 0;
    }

    /// Whether each value occurs once, like the ids of edges or the children in a tree.
    boolean isKey() {
        return distinct() == cells.size();
    }

    /// Whether the title and the values suggest that the column numbers the rows.
    boolean isRowId() {
        return isKey() && Cells.key(name).matches(".*(id|index|nr|no|number)");
    }

    boolean namesParents() {
        return Cells.key(name).startsWith("parent");
    }

    /// Whether the numbers never fall, like times or rounds.
    boolean isSorted() {
        return isNumeric() && IntStream.range(1, cells.size()).allMatch(row -> numberIn(row - 1) <= numberIn(row));
    }

    /// Whether some values are far more frequent than others.
    boolean hasHubs() {
        return equalPairs(values) > HUBS_FACTOR * pairsAmong(cells.size()) / distinct();
    }

    /// The different rows of this column and another one, with their counts.
    Multiset<String> beside(ColumnValues other) {
        return Streams.zip(cells.stream(), other.cells.stream(), (cell, next) -> cell + "\n" + next)
                .collect(ImmutableMultiset.toImmutableMultiset());
    }

    /// Whether each value always stands beside the same value of another column, like an id beside its name.
    boolean determines(ColumnValues other) {
        return distinct() >= other.distinct() && beside(other).elementSet().size() == distinct();
    }

    /// The number of ways to choose two equal values.
    static double equalPairs(Multiset<?> values) {
        return values.entrySet().stream()
                .mapToDouble(value -> pairsAmong(value.getCount()))
                .sum();
    }

    static double pairsAmong(int count) {
        return count * (count - 1.0) / 2;
    }

    static boolean namesAttribute(String name) {
        return ATTRIBUTE.matcher(Cells.key(name)).matches();
    }

    /// Whether the column describes the edges: by its name, or because it contains times or fractions.
    boolean isAttribute() {
        return namesAttribute(name)
                || values.elementSet().stream()
                        .allMatch(cell -> TIME.matcher(cell).matches())
                || values.elementSet().stream()
                        .anyMatch(cell -> FRACTION.matcher(cell).matches());
    }

    /// The share of this column's different numbers that lie within the range of another column; 1 for names.
    double shareInRangeOf(ColumnValues other) {
        if (!isNumeric() || !other.isNumeric()) {
            return 1;
        }
        double low = other.numbers[0];
        double high = other.numbers[other.numbers.length - 1];
        return (double) Arrays.stream(numbers)
                        .filter(number -> low <= number && number <= high)
                        .count()
                / numbers.length;
    }
}
