package dsim.algorithms.pricefeed;

import dsim.reports.table.Cells;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import dsim.reports.table.TextTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a table with a row for each quote. Columns are found by name; without names they are {@code time,base,quote,price} or the
 * last three.
 */
final class QuoteRows {

    private static final String TIME = QuoteCells.TIME;
    private static final String INDEX = "|id|no|nr|index|row";
    private static final String BASE = "(base|from)(currency|ccy)?";
    private static final String QUOTE = "(quote|to)(currency|ccy)?";
    private static final String PAIR = "(currency|ccy)?pair|symbol|instrument|ticker|market";
    private static final String PRICE = "price|(exchange)?rate";
    private static final TableKind KIND = new TableKind(
            row -> row.filled() > 1
                    && (row.has(QuoteCells::isCode) || row.has(QuoteCells::isPair))
                    && (row.has(Cells::isNumber) || row.count(QuoteCells::isCode) > 1),
            String.join("|", TIME, BASE, QUOTE, PRICE, PriceColumns.BID, PriceColumns.ASK));

    /**
     * The columns of a quote. Base and quote are the same column if it has pairs.
     *
     * @param time -1 if there is none
     * @param quote -1 if all prices are in the currency of a bank
     */
    private record Columns(int time, int base, int quote, PriceColumns price) {}

    private QuoteRows() {}

    /**
     * Reads a table.
     *
     * @throws IllegalArgumentException with line, column and the expected syntax
     */
    static QuoteTable read(String text) {
        TextTable table = TextTable.read(text, KIND, new TableOptions(true, Optional.empty()));
        Optional<Columns> named = named(table);
        if (named.isEmpty()) {
            PriceColumns.refuseOthers(table, List.of());
        }
        Columns first = named.or(() -> table.sample().stream().findFirst().map(row -> positions(table, row)))
                .orElse(new Columns(0, 1, 2, PriceColumns.of(3)));
        QuoteCells cells = new QuoteCells(table, first.time(), first.price().prices());
        int rows = 0;
        for (TableRow row : table.rows()) {
            boolean omitsTime =
                    first.time() == 0 && first.base() == 1 && row.width() == 3 && QuoteCells.isCode(row.cell(0));
            add(table, row, named.filter(at -> !omitsTime).orElseGet(() -> positions(table, row)), cells);
            rows++;
        }
        List<Integer> used = named.stream()
                .flatMap(at -> Stream.concat(Stream.of(at.time(), at.base(), at.quote()), at.price().used().stream()))
                .filter(column -> column >= 0)
                .distinct()
                .toList();
        return cells.table(table.summary(used, rows)
                + (first.price().prices().size() > 1 ? "; a currency is sold at the bid and bought at the ask" : "")
                + (first.quote() < 0
                        ? "; all against one unnamed currency, here XXX, so that they form no cycle"
                        : ""));
    }

    /** An ask is the price of buying the base, so its reciprocal is a quote of the opposite market. */
    private static void add(TextTable table, TableRow row, Columns at, QuoteCells cells) {
        long micros = cells.micros(row, at.time());
        String pair = row.cell(at.base());
        boolean isPaired = at.base() == at.quote();
        if (isPaired && !QuoteCells.isPair(pair)) {
            throw table.mistake(row, at.base(), "expected a pair such as EUR/USD, found " + Cells.shown(pair));
        }
        Currency base = isPaired ? QuoteCells.first(pair) : cells.currency(row, at.base());
        Currency in =
                isPaired ? QuoteCells.second(pair) : at.quote() < 0 ? QuoteCells.HOME : cells.currency(row, at.quote());
        long units = at.price().units(table, row);
        List<Integer> prices = at.price().prices();
        cells.add(row, at.quote(), micros, base, in, cells.price(row, prices.get(0), units));
        if (prices.size() > 1) {
            cells.add(row, at.quote(), micros, in, base, 1 / cells.price(row, prices.get(1), units));
        }
    }

    private static Optional<Columns> named(TextTable table) {
        List<Integer> codes = table.columnsOf(QuoteCells::isCode);
        List<Integer> pairs = pairs(table);
        if (!table.hasHeader() && pairs.equals(List.of(1)) && TableRow.usualSize(table.sample()) == 3) {
            return Optional.of(new Columns(0, 1, 1, PriceColumns.of(2)));
        } else if (codes.size() < 2
                && !pairs.isEmpty()
                && table.columnsNamed(BASE).isEmpty()) {
            int pair = table.only(pairs, "the pairs", "name one 'pair'");
            return Optional.of(beside(table, pair, pair));
        }
        if (table.columnsNamed(BASE).isEmpty() && table.columnsNamed(QUOTE).isEmpty()) {
            if (codes.size() == 1
                    && !table.columnsNamed("(iso|char|currency)?code|currency").isEmpty()) {
                return Optional.of(beside(table, codes.get(0), -1));
            }
            boolean isUsual = codes.equals(List.of(1, 2))
                    && !Cells.key(table.name(0)).matches(INDEX + "|" + PRICE + "|" + PriceColumns.UNITS)
                    && table.columnsOf(Cells::isNumber).stream().allMatch(column -> column <= 3);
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

    /** The columns that may have pairs. Any word of six capitals looks like one, so a name or a slash takes precedence. */
    private static List<Integer> pairs(TextTable table) {
        List<Integer> all = table.columnsOf(QuoteCells::isPair);
        return Stream.of(
                        table.columnsOf(cell -> QuoteCells.isPair(cell) && cell.contains("/")),
                        all.stream().filter(table.columnsNamed(PAIR)::contains).toList())
                .filter(columns -> !columns.isEmpty())
                .findFirst()
                .orElse(all);
    }

    /** Finds time and price beside the currencies. */
    private static Columns beside(TextTable table, int base, int quote) {
        String units = PriceColumns.UNITS + (quote < 0 ? "|" + PriceColumns.AMOUNT : "");
        List<Integer> dates = QuoteCells.dateColumns(table);
        List<Integer> numbers =
                without(table, table.columnsOf(Cells::isNumber), TIME + "|" + units + "|" + INDEX).stream()
                        .filter(column -> !dates.contains(column))
                        .toList();
        PriceColumns price = PriceColumns.named(table, units, () -> column(table, PRICE, "price", numbers));
        if (!table.columnsNamed(TIME).isEmpty() || !dates.isEmpty()) {
            return new Columns(column(table, TIME, "time", dates), base, quote, price);
        }
        for (int other : table.columnsOf(cell -> !Cells.amount(cell).isEmpty())) {
            String name = Cells.key(table.name(other));
            if (!price.used().contains(other)
                    && (other < base && quote >= 0 && !name.matches(INDEX) || name.matches(".*(time|date).*"))) {
                if (table.sample().get(0).cell(other).contains("/")) {
                    return new Columns(other, base, quote, price); // so that the error names the forms of a date
                }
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
        int base = QuoteCells.isCode(row.cell(0)) || row.cells().size() == 3 ? 0 : 1;
        if (row.cells().size() < 3 || row.cells().stream().skip(base + 3L).anyMatch(Cells::isNumber)) {
            throw table.mistake(
                    row,
                    0,
                    "a row has the columns " + QuoteTable.COLUMNS + ", not " + row.width()
                            + " of them; others need a header");
        }
        return new Columns(base - 1, base, base + 1, PriceColumns.of(base + 2));
    }
}
