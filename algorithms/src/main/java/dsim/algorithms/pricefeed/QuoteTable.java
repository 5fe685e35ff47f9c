package dsim.algorithms.pricefeed;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.reports.table.Cells;
import dsim.reports.table.DecimalMark;
import dsim.reports.table.TableException;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import dsim.reports.table.TextTable;
import dsim.reports.table.TimeUnits;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The quotes in a table. Columns are found by name; without names they are {@code time,base,quote,price} or the last three. */
public final class QuoteTable {

    static final String COLUMNS = "time,base,quote,price";

    private static final String TIME =
            "(time|timestamp|t|at|elapsed|zeit)(in)?([mu\u00b5]?s|sec|seconds|millis|milliseconds|micros|microseconds|min|h)?"
                    + "|ms|seconds|millis|milliseconds|micros|microseconds";
    private static final String INDEX = "|id|no|nr|index|row";
    private static final String BASE = "(base|from)(currency|ccy)?";
    private static final String QUOTE = "(quote|to)(currency|ccy)?";
    private static final String PRICE = "price|(exchange)?rate";
    private static final Pattern CODE = Pattern.compile("[A-Z]{3}");
    private static final Pattern PAIR = Pattern.compile("[A-Z]{3}/[A-Z]{3}");
    private static final TableKind KIND = new TableKind(
            row -> row.filled() > 1
                    && (row.has(QuoteTable::isCode) || row.has(QuoteTable::isPair))
                    && (row.has(Cells::isNumber) || row.count(QuoteTable::isCode) > 1),
            String.join("|", TIME, BASE, QUOTE, PRICE));
    private static final ImmutableMap<String, Long> MICROS =
            ImmutableMap.of("us", 1L, "ms", 1_000L, "s", 1_000_000L, "min", 60_000_000L, "h", 3_600_000_000L);

    /** The columns of a quote; the time is -1 if there is none. Base and quote are the same column if it has pairs. */
    private record Columns(int time, int base, int quote, int price) {}

    private final TextTable table;
    private final Optional<Columns> named;
    private final DecimalMark mark;
    private final String timeUnit;
    private final List<QuoteScript.Row> rows = new ArrayList<>();

    /**
     * Reads a table.
     *
     * @throws IllegalArgumentException with line, column and the expected syntax
     */
    public QuoteTable(String text) {
        table = TextTable.read(text, KIND, new TableOptions(true, Optional.empty()));
        named = named(table);
        Columns first = named.or(() -> table.sample().stream().findFirst().map(row -> positions(table, row)))
                .orElse(new Columns(0, 1, 2, 3));
        mark = table.decimalMark(List.of(first.time(), first.price()));
        timeUnit = TimeUnits.ofColumn(table.name(first.time())).orElse("s");
        long latest = 0;
        for (TableRow row : table.rows()) {
            if (rows.size() == QuoteScript.MOST) {
                throw new TableException(row.line(), "a script has at most " + QuoteScript.MOST + " quotes");
            }
            boolean omitsTime = first.time() == 0 && first.base() == 1 && row.width() == 3 && isCode(row.cell(0));
            Quote quote = quote(row, named.filter(at -> !omitsTime).orElseGet(() -> positions(table, row)));
            latest = Math.max(latest, quote.micros());
            rows.add(new QuoteScript.Row(latest, quote));
        }
    }

    public QuoteScript script() {
        return new QuoteScript(ImmutableList.copyOf(rows));
    }

    /** What was read and what was left out. */
    public String summary() {
        List<Integer> columns = named.map(at -> List.of(at.time(), at.base(), at.quote(), at.price()))
                .orElse(List.of());
        return table.summary(
                columns.stream().filter(column -> column >= 0).distinct().toList(), rows.size());
    }

    private static boolean isCode(String cell) {
        return CODE.matcher(cell).matches();
    }

    private static boolean isPair(String cell) {
        return PAIR.matcher(cell).matches();
    }

    private static Optional<Columns> named(TextTable table) {
        List<Integer> codes = table.columnsOf(QuoteTable::isCode);
        List<Integer> pairs = table.columnsOf(QuoteTable::isPair);
        if (codes.isEmpty() && pairs.size() == 1) {
            return Optional.of(beside(table, pairs.get(0), pairs.get(0)));
        }
        if (table.columnsNamed(BASE).isEmpty() && table.columnsNamed(QUOTE).isEmpty()) {
            boolean isUsual =
                    codes.equals(List.of(1, 2)) && !Cells.key(table.name(0)).matches(INDEX + "|" + PRICE);
            if (!table.hasHeader() || codes.size() != 2 || isUsual) {
                return Optional.empty();
            }
        }
        List<Integer> pair = codes.size() == 2 ? codes : List.of();
        int base = column(
                table,
                BASE,
                "base",
                without(table, pair, QUOTE).stream().limit(1).toList());
        int quote = column(
                table,
                QUOTE,
                "quote",
                pair.stream().filter(column -> column != base).toList());
        return Optional.of(beside(table, base, quote));
    }

    /** Finds time and price beside the currencies. */
    private static Columns beside(TextTable table, int base, int quote) {
        int price = column(table, PRICE, "price", without(table, table.columnsOf(Cells::isNumber), TIME + "|" + INDEX));
        if (!table.columnsNamed(TIME).isEmpty()) {
            return new Columns(column(table, TIME, "time", List.of()), base, quote, price);
        }
        for (int other : table.columnsOf(cell -> !Cells.amount(cell).isEmpty())) {
            String name = Cells.key(table.name(other));
            if (other != price && (other < base && !name.matches(INDEX) || name.matches(".*(time|date).*"))) {
                throw table.mistake(
                        table.sample().get(0),
                        other,
                        Cells.shown(table.name(other))
                                + " may be the time or a further column: name it 'time', or remove it");
            }
        }
        return new Columns(-1, base, quote, price);
    }

    /** The column with the usual name, with another known name, or else the only one whose cells fit. */
    private static int column(TextTable table, String names, String usual, List<Integer> fitting) {
        List<Integer> exact = table.columnsNamed(usual);
        List<Integer> named = exact.isEmpty() ? table.columnsNamed(names) : exact;
        return table.only(named.isEmpty() ? fitting : named, "the " + usual, "name one '" + usual + "'");
    }

    private static List<Integer> without(TextTable table, List<Integer> columns, String names) {
        return columns.stream()
                .filter(column -> !table.columnsNamed(names).contains(column))
                .toList();
    }

    /** Words may follow the price; a further number could be the price, or its decimals. */
    private static Columns positions(TextTable table, TableRow row) {
        int base = isCode(row.cell(0)) || row.cells().size() == 3 ? 0 : 1;
        if (row.cells().size() < 3 || row.cells().stream().skip(base + 3L).anyMatch(Cells::isNumber)) {
            throw table.mistake(
                    row,
                    0,
                    "a row has the columns " + COLUMNS + ", not " + row.width() + " of them; others need a header");
        }
        return new Columns(base - 1, base, base + 1, base + 2);
    }

    private Quote quote(TableRow row, Columns at) {
        long micros = at.time() < 0 ? 0 : micros(row, at.time());
        boolean isPaired = at.base() == at.quote() && isPair(row.cell(at.base()));
        Currency base = isPaired ? Currency.of(row.cell(at.base()).substring(0, 3)) : currency(row, at.base());
        Currency in = isPaired ? Currency.of(row.cell(at.quote()).substring(4)) : currency(row, at.quote());
        if (base.equals(in)) {
            throw table.mistake(row, at.quote(), "a quote needs two different currencies, not " + base + " and " + in);
        }
        String price = row.cell(at.price());
        return new Quote(
                micros,
                base,
                in,
                mark.plain(price)
                        .map(Double::parseDouble)
                        .filter(Quote::isPrice)
                        .orElseThrow(() -> table.mistake(
                                row,
                                at.price(),
                                "expected a positive price such as 1.25, found " + Cells.shown(price))));
    }

    private long micros(TableRow row, int column) {
        String cell = row.cell(column);
        String unit = Cells.unit(cell);
        Long factor = MICROS.get(unit.isEmpty() ? timeUnit : unit);
        Optional<BigDecimal> amount =
                mark.plain(Cells.amount(cell)).map(BigDecimal::new).filter(time -> time.signum() >= 0);
        if (factor == null || amount.isEmpty()) {
            throw table.mistake(
                    row,
                    column,
                    "expected a time in seconds such as 1.5, or with a unit such as 1500ms, found "
                            + Cells.shown(cell));
        }
        BigDecimal micros = amount.get().multiply(BigDecimal.valueOf(factor));
        if (micros.compareTo(BigDecimal.valueOf(Long.MAX_VALUE / 1000)) > 0) {
            throw table.mistake(
                    row, column, "more than 292 years" + (unit.isEmpty() ? "; for microseconds add us" : ""));
        }
        return micros.setScale(0, RoundingMode.HALF_EVEN).longValue(); // programs write 0.30000000000000004
    }

    private Currency currency(TableRow row, int column) {
        String code = row.cell(column);
        try {
            return Currency.of(code);
        } catch (IllegalArgumentException e) {
            String upper = code.toUpperCase(Locale.ROOT);
            throw table.mistake(row, column, e.getMessage() + (isCode(upper) ? ". Did you mean " + upper + "?" : ""));
        }
    }
}
