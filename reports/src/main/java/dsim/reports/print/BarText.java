package dsim.reports.print;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.math.LongMath;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dsim.document.Numbers;
import dsim.document.Value;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Shows a value whose parts are named by numbers as rows of bars: counts of integers as a histogram, all others as a
/// curve.
final class BarText {

    private static final int ROWS = 12;
    private static final int BAR_MAX = 30;
    private static final int NUMBER_WIDTH = 12;

    /// Bins double in width if the range is this many times the mean distance from the smallest value.
    private static final int LONG_TAIL = 6;

    private record Row(String label, Value.Quantity number) {}

    private BarText() {}

    /// The lines, with bars that are short enough for a width; none for other values.
    static ImmutableList<String> of(Value value, int width) {
        if (!(value instanceof Value.Total total)
                || total.parts().isEmpty()
                || !total.parts().keySet().stream().allMatch(name -> Doubles.tryParse(name) != null)) {
            return ImmutableList.of();
        }
        boolean isHistogram = total.parts().entrySet().stream()
                .allMatch(part ->
                        Ints.tryParse(part.getKey()) != null && part.getValue().decimals() == 0);
        ImmutableList.Builder<String> lines = ImmutableList.builder();
        total.value()
                .ifPresent(number -> lines.add(ValueText.withUnit(number) + (isHistogram ? "; counts by value:" : "")));
        return lines.addAll(bars(isHistogram ? bins(total) : points(total), width))
                .build();
    }

    private static List<Row> bins(Value.Total total) {
        NavigableMap<Long, Double> counts = new TreeMap<>();
        total.parts().forEach((name, count) -> counts.put(Long.valueOf(name), count.value()));
        long first = counts.firstKey();
        long last = counts.lastKey();
        double meanDistance = counts.entrySet().stream()
                        .mapToDouble(each -> (each.getKey() - first) * each.getValue())
                        .sum()
                / sum(counts);
        boolean hasLongTail = last - first >= ROWS && last - first > LONG_TAIL * meanDistance;
        long width = LongMath.divide(last - first + 1, ROWS, RoundingMode.CEILING);
        List<Row> rows = new ArrayList<>();
        for (long from = first; from <= last; ) {
            long to = Math.min(last, from + (hasLongTail ? Math.max(1, from - first) : width) - 1);
            String label = Numbers.grouped(from) + (to == from ? "" : " to " + Numbers.grouped(to));
            rows.add(new Row(label, new Value.Quantity(sum(counts.subMap(from, to + 1)), 0, "")));
            from = to + 1;
        }
        return rows;
    }

    private static double sum(Map<Long, Double> counts) {
        return counts.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /// Evenly spaced points, among them the last.
    private static List<Row> points(Value.Total total) {
        ImmutableList<Map.Entry<String, Value.Quantity>> points =
                total.parts().entrySet().asList();
        int step = (points.size() + ROWS - 1) / ROWS;
        List<Row> rows = new ArrayList<>();
        for (int i = (points.size() - 1) % step; i < points.size(); i += step) {
            rows.add(new Row("at " + points.get(i).getKey(), points.get(i).getValue()));
        }
        return rows;
    }

    private static List<String> bars(List<Row> rows, int width) {
        int labelWidth =
                rows.stream().mapToInt(row -> row.label().length()).max().orElse(0);
        double highest =
                rows.stream().mapToDouble(row -> row.number().value()).max().orElse(0);
        int longest = Math.clamp(width - labelWidth - NUMBER_WIDTH, 1, BAR_MAX);
        List<String> lines = new ArrayList<>();
        for (Row row : rows) {
            double number = row.number().value();
            String bar = "█".repeat(number > 0 ? (int) Math.round(longest * number / highest) : 0);
            lines.add(
                    Strings.padStart(row.label(), labelWidth, ' ') + " │" + bar + " " + ValueText.shown(row.number()));
        }
        return lines;
    }
}
