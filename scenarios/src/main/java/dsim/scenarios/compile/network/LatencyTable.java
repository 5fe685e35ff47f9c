package dsim.scenarios.compile.network;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.reports.table.Cells;
import dsim.reports.table.DecimalMark;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.Separator;
import dsim.reports.table.TableException;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import dsim.reports.table.TimeUnits;
import dsim.scenarios.schema.ListType;
import dsim.scenarios.schema.ValueTypes;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Measured latencies in a table. Their unit stands in each cell or in the name of the column. Round trips, which the
/// name of the column shows, are halved.
///
/// @param remark what was read, if the file has more than these values
record LatencyTable(ImmutableList<Duration> values, Optional<String> remark) {

    static final String HALVED = "halved, since a latency is one way";

    private static final String NAMES = "(latenc|delay|rtt|ping|roundtrip).*";
    private static final Pattern ROUND_TRIP =
            Pattern.compile("(?i)(?!.*(half|one.?way|/ ?2)).*(rtt|round.?trip|(?<![a-z])ping|(?-i:Ping)).*");
    private static final TableKind KIND =
            new TableKind(row -> row.has(cell -> Cells.isNumber(cell) || hasUnit(cell)), NAMES);

    /// Reads a table.
    ///
    /// @param given the name or number of the column
    /// @throws TableException if a cell is not a duration, or several columns may be meant
    static LatencyTable parse(String text, Optional<String> given) {
        DelimitedTable table = DelimitedTable.read(text, KIND, new TableOptions(given.isPresent(), Optional.empty()));
        int column = given.map(table::column).orElseGet(() -> column(table));
        boolean isScenarioSyntax = table.separator() == Separator.NONE
                && table.sample().stream()
                        .map(row -> row.cell(0))
                        .allMatch(cell -> !cell.contains(",") && (!table.hasHeader() || hasUnit(cell)));
        DecimalMark mark = isScenarioSyntax ? DecimalMark.POINT : table.decimalMark(List.of(column));
        String unit = TimeUnits.ofColumn(table.name(column)).orElse("");
        boolean areRoundTrips = ROUND_TRIP.matcher(table.name(column)).matches();
        Map<String, String> units = new HashMap<>(); // recognising a unit takes ten times as long as the rest of a row
        List<Duration> values = new ArrayList<>();
        int rows = 0;
        for (TableRow row : table.rows()) {
            rows++;
            String cell = row.cell(column);
            if (values.size() == ListType.ENTRIES_MAX) {
                throw new TableException(row.line(), "at most " + ListType.ENTRIES_MAX + " latencies");
            } else if (!Cells.isMissing(cell)) {
                String own = units.computeIfAbsent(Cells.unit(cell), _ -> unit(cell));
                Duration value = duration(row.line(), cell, mark, own.isEmpty() ? unit : own);
                values.add(areRoundTrips ? Duration.ofNanos(value.toNanos() / 2) : value);
            }
        }
        boolean isAll = table.separator() == Separator.NONE && values.size() == rows && !areRoundTrips;
        if (isAll) {
            return new LatencyTable(ImmutableList.copyOf(values), Optional.empty());
        }
        String summary =
                table.summary(List.of(column), values.size()) + (areRoundTrips ? "; round trips, " + HALVED : "");
        return new LatencyTable(ImmutableList.copyOf(values), Optional.of(summary));
    }

    private static int column(DelimitedTable table) {
        List<Integer> times = new ArrayList<>(table.columnsOf(LatencyTable::hasUnit));
        List<Integer> numbers = table.columnsOf(Cells::isNumber);
        List<Integer> named = table.columnsNamed(NAMES);
        numbers.stream()
                .filter(column -> named.contains(column)
                        || TimeUnits.ofColumn(table.name(column)).isPresent())
                .forEach(times::add);
        if (times.stream().anyMatch(named::contains)) {
            times.retainAll(named);
        } else if (times.size() == 1 && ascends(table, times.getFirst())) { // may say when each was measured
            numbers.stream()
                    .filter(column -> !times.contains(column) && !ascends(table, column))
                    .forEach(times::add);
        }
        if (table.separator() == Separator.NONE) {
            return 0;
        }
        return table.only(
                times.isEmpty() ? numbers : times, "the latencies", "choose with 'column: NAME' or 'column: N'");
    }

    private static boolean ascends(DelimitedTable table, int column) {
        return Comparators.isInOrder(
                table.sample().stream()
                        .flatMap(row ->
                                DecimalMark.POINT
                                        .plain(Cells.amount(row.cell(column)).replace(',', '.'))
                                        .stream())
                        .map(Double::valueOf)
                        .toList(),
                Comparator.naturalOrder());
    }

    private static boolean hasUnit(String cell) {
        return Cells.isNumber(Cells.amount(cell)) && unit(cell).matches("[num]?s|min|h|d");
    }

    /// The unit of a cell as scenarios spell it.
    private static String unit(String cell) {
        String unit = Cells.unit(cell);
        return unit.chars().allMatch(Character::isLetter)
                ? TimeUnits.ofColumn(unit).orElse(unit)
                : unit;
    }

    /// Programs write more decimals than a nanosecond has; they are rounded.
    private static Duration duration(int line, String cell, DecimalMark mark, String unit) {
        Optional<BigDecimal> amount =
                mark.plain(Cells.amount(cell)).map(BigDecimal::new).filter(number -> number.signum() > 0);
        if (amount.isPresent() && unit.isEmpty()) {
            throw new TableException(
                    line,
                    Cells.shown(cell)
                            + " has no unit: write 12ms, or name the column 'latency (ms)', for round trips 'rtt"
                            + " (ms)'");
        }
        try {
            if (amount.isEmpty()) {
                return ValueTypes.DURATION.parse(mark.plain(Cells.amount(cell))
                        .map(number -> number + unit)
                        .orElse(cell));
            }
            BigDecimal nanos = amount.get()
                    .multiply(BigDecimal.valueOf(
                            ValueTypes.DURATION.parse("1" + unit).toNanos()));
            return ValueTypes.DURATION.parse(
                    nanos.setScale(0, RoundingMode.HALF_EVEN).toPlainString() + "ns");
        } catch (IllegalArgumentException e) {
            throw new TableException(line, String.valueOf(e.getMessage()));
        }
    }
}
