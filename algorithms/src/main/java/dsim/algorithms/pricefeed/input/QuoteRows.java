package dsim.algorithms.pricefeed.input;

import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Offer;
import dsim.document.Numbers;
import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads a table with a row for each quote. Columns are found by name; without names they are `time,base,quote,price`
/// or the last three.
final class QuoteRows {

    private static final String TIME = QuoteCells.TIME;
    private static final String INDEX = "|id|no|nr|index|row";
    private static final String BASE = "(base|from)(currency|ccy|asset)?";
    private static final String QUOTE = "(quote|to)(currency|ccy|asset)?";
    private static final String PAIR = "(currency|ccy)?pair|symbol|instrument|ticker|market";
    private static final String CODE = "(iso|char|currency)?code|currency";
    private static final String PRICE = "price|(exchange)?rate";
    private static final TableKind KIND = new TableKind(
            QuoteRows::isData, String.join("|", TIME, BASE, QUOTE, PRICE, PriceColumns.BID, PriceColumns.ASK));

    /// Finds the cells of a table without any code, so that the error can point at a name such as `Dollar`.
    private static final TableKind WITH_LONG_NAMES = new TableKind(
            row -> row.has(QuoteCells::isName) && row.has(Cells::isNumber),
            KIND.names().pattern());

    /// The columns of a quote. Base and quote are the same column if it has pairs.
    ///
    /// @param time -1 if there is none
    /// @param quote -1 if all prices are in the currency of a bank
    private record Columns(int time, int base, int quote, PriceColumns price) {

        List<Integer> used() {
            return Stream.concat(Stream.of(time, base, quote), price.used().stream())
                    .filter(column -> column >= 0)
                    .distinct()
                    .toList();
        }
    }

    private QuoteRows() {}

    private static boolean isData(TableRow row) {
        return row.count(CurrencyNames::isCode) > 1
                || (row.has(Cells::isNumber)
                        && (row.has(CurrencyNames::isCode)
                                || row.has(CurrencyNames::isAnyPair)
                                || row.count(CurrencyNames::isAnyCode) > 1));
    }

    /// Reads a table.
    ///
    /// @param isFile false for a script in a scenario or recording, whose numbers are seconds and whose further columns
    ///     are comments
    /// @throws IllegalArgumentException with line, column and the expected syntax
    static QuoteTable read(String text, boolean isFile) {
        return read(tableIn(text), isFile);
    }

    private static QuoteTable read(DelimitedTable table, boolean isFile) {
        Optional<Columns> named = ticks(table).or(() -> named(table));
        if (named.isEmpty()) {
            PriceColumns.refuseOthers(table, List.of());
        }
        Columns first = named.or(() -> table.sample().stream().findFirst().map(row -> positions(table, row)))
                .orElse(new Columns(0, 1, 2, PriceColumns.of(3)));
        QuoteCells cells = new QuoteCells(table, first.time(), first.price().prices());
        int rows = 0;
        int halted = 0;
        for (TableRow row : table.rows()) {
            boolean omitsTime =
                    first.time() == 0 && first.base() == 1 && row.width() == 3 && CurrencyNames.isCode(row.cell(0));
            Columns at = named.isPresent() && !omitsTime ? named.get() : positions(table, row);
            if (named.isPresent() && at.price().isHalted(row, cells)) {
                halted++;
            } else {
                add(table, row, at, cells);
                if (!isFile && cells.hasSkipped()) { // such a script has no summary that could warn
                    throw table.mistake(row, at.quote(), "a quote needs two different currencies");
                }
            }
            rows++;
        }
        boolean hasBothSides = first.price().prices().size() > 1;
        String remarks = (isFile ? cells.review(first.time(), first.used(), hasBothSides) : "")
                + (hasBothSides && !table.hasHeader() ? "; the last two columns taken as bid and ask" : "")
                + (halted > 0 ? "; " + Numbers.counted(halted, "row") + " with a price of 0 taken as halted" : "")
                + (first.quote() < 0 ? "; all against one unnamed currency, here XXX, so that they form no cycle" : "");
        return cells.table(
                remarks.isEmpty() && table.isWhole(rows),
                table.summary(named.map(Columns::used).orElse(List.of()), rows)
                        + remarks
                        + (hasBothSides ? "; a currency is sold at the bid and bought at the ask" : ""));
    }

    /// Reads a file in which capitals say nothing, so that `KRAKEN` need not be a pair. The header must name the
    /// columns of the currencies, unless a separator or the usual order of a table without a header shows them.
    static Optional<QuoteTable> readIfCurrenciesAreClear(String text) {
        DelimitedTable table = tableIn(text);
        Optional<Columns> columns = ticks(table).or(() -> named(table));
        boolean areClear = columns.map(at -> areCurrenciesClear(table, at)).orElse(!table.hasHeader());
        return areClear ? Optional.of(read(table, true)) : Optional.empty();
    }

    private static boolean areCurrenciesClear(DelimitedTable table, Columns at) {
        if (at.base() == at.quote()) {
            return table.columnsNamed(PAIR).contains(at.base())
                    || table.columnsOf(cell -> cell.length() > 2 * Currency.LETTERS)
                            .contains(at.base());
        }
        List<Integer> named = table.columnsNamed(String.join("|", BASE, QUOTE, CODE));
        return !table.hasHeader() || (named.contains(at.base()) && (at.quote() < 0 || named.contains(at.quote())));
    }

    private static DelimitedTable tableIn(String text) {
        TableOptions options = new TableOptions(true, Optional.empty());
        DelimitedTable table = DelimitedTable.read(text, KIND, options);
        return table.sample().stream().anyMatch(KIND.isData())
                ? table
                : DelimitedTable.read(text, WITH_LONG_NAMES, options);
    }

    private static void add(DelimitedTable table, TableRow row, Columns at, QuoteCells cells) {
        long micros = cells.micros(row, at.time());
        List<Currency> pair = currencies(table, row, at);
        PriceColumns price = at.price();
        if (price.prices().size() == 1) {
            cells.add(
                    row,
                    micros,
                    pair.get(0),
                    pair.get(1),
                    cells.price(row, price.prices().getFirst(), price.units(table, row)));
            return;
        }
        for (Offer.Side side : List.of(Offer.Side.BID, Offer.Side.ASK)) {
            cells.add(row, micros, pair.get(0), pair.get(1), price.offer(table, row, cells, side));
        }
    }

    private static List<Currency> currencies(DelimitedTable table, TableRow row, Columns at) {
        if (at.base() != at.quote()) {
            return List.of(
                    QuoteCells.currency(table, row, at.base()),
                    at.quote() < 0 ? QuoteCells.HOME : QuoteCells.currency(table, row, at.quote()));
        }
        String pair = row.cell(at.base());
        return CurrencyNames.split(pair)
                .orElseThrow(() -> table.mistake(
                        row,
                        at.base(),
                        "expected a pair such as EUR/USD, found " + Cells.shown(pair)
                                + (CurrencyNames.isAnyCode(pair)
                                        ? ". Put a slash between its currencies, because dsim cannot tell where the first one ends"
                                        : "")));
    }

    /// Rows without a header that have the currencies and perhaps a time, and end with bid and ask.
    private static Optional<Columns> ticks(DelimitedTable table) {
        List<Integer> codes = codes(table);
        List<Integer> currencies = codes.isEmpty() ? pairs(table) : codes;
        if (table.hasHeader() || currencies.size() != (codes.isEmpty() ? 1 : 2)) {
            return Optional.empty();
        }
        int base = currencies.getFirst();
        return PriceColumns.lastAsBidAndAsk(table).flatMap(price -> {
            List<Integer> others =
                    table.columns(column -> column < price.prices().getFirst() && !currencies.contains(column));
            List<Integer> dates = QuoteCells.dateColumns(table);
            int time = others.isEmpty() ? -1 : others.get(0);
            TableRow first = table.sample().getFirst();
            boolean isTime = others.size() < 2
                    ? time < base || dates.contains(time) || QuoteCells.isUnixTime(first.cell(time))
                    : others.size() == 2 && dates.contains(time) && QuoteCells.isTimeOfDay(first.cell(others.get(1)));
            return isTime ? Optional.of(new Columns(time, base, currencies.getLast(), price)) : Optional.empty();
        });
    }

    private static Optional<Columns> named(DelimitedTable table) {
        List<Integer> codes = codes(table);
        List<Integer> pairs = pairs(table);
        if (!table.hasHeader() && pairs.equals(List.of(1)) && TableRow.usualSize(table.sample()) == 3) {
            return Optional.of(new Columns(0, 1, 1, PriceColumns.of(2)));
        } else if ((codes.size() < 2 || table.columnsNamed("pair").equals(pairs))
                && !pairs.isEmpty()
                && table.columnsNamed(BASE).isEmpty()) {
            int pair = table.only(pairs, "the pairs", "name one 'pair'");
            return Optional.of(beside(table, pair, pair));
        }
        if (table.columnsNamed(BASE).isEmpty() && table.columnsNamed(QUOTE).isEmpty()) {
            if (codes.size() == 1 && !table.columnsNamed(CODE).isEmpty()) {
                return Optional.of(beside(table, codes.getFirst(), -1));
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

    /// The columns of currencies. Without a header that names them, long codes count only in two neighbouring columns.
    private static List<Integer> codes(DelimitedTable table) {
        List<Integer> any = table.columnsOf(CurrencyNames::isAnyCode);
        boolean areClear = !table.hasHeader()
                && any.size() == 2
                && any.get(0) + 1 == any.get(1)
                && pairs(table).isEmpty();
        return areClear ? any : table.columnsOf(CurrencyNames::isCode);
    }

    /// The columns that may have pairs. Any word of six capitals looks like one, so a name or a slash takes precedence.
    private static List<Integer> pairs(DelimitedTable table) {
        List<Integer> all = table.columnsOf(CurrencyNames::isPair);
        return Stream.of(
                        table.columnsOf(cell -> CurrencyNames.isPair(cell) && cell.contains("/")),
                        all.stream().filter(table.columnsNamed(PAIR)::contains).toList(),
                        longPairs(table),
                        all)
                .filter(columns -> !columns.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /// The columns of pairs with long codes, unless two other columns contain the currencies.
    private static List<Integer> longPairs(DelimitedTable table) {
        if (table.columnsOf(CurrencyNames::isCode).size() > 1
                || !table.columnsNamed(CODE).isEmpty()) {
            return List.of();
        }
        List<Integer> separated = table.columnsOf(CurrencyNames::isAnyPair);
        List<Integer> named = table.columnsNamed(PAIR).stream()
                .filter(separated.isEmpty() ? table.columnsOf(CurrencyNames::isAnyCode)::contains : separated::contains)
                .toList();
        return named.isEmpty() && table.columnsOf(CurrencyNames::isPair).isEmpty() ? separated : named;
    }

    /// Finds time and price beside the currencies.
    private static Columns beside(DelimitedTable table, int base, int quote) {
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
                    && ((other < base && quote >= 0 && !name.matches(INDEX)) || name.matches(".*(time|date).*"))) {
                if (table.sample().getFirst().cell(other).contains("/")) {
                    return new Columns(other, base, quote, price); // so that the error names the forms of a date
                }
                throw table.mistake(
                        table.sample().getFirst(),
                        other,
                        Cells.shown(table.name(other))
                                + " may be the time or a further column: name it 'seconds' or 'date', or remove it");
            }
        }
        return new Columns(-1, base, quote, price);
    }

    /// The column with the usual name, with another known name, or else the only one whose cells fit.
    private static int column(DelimitedTable table, String names, String usual, List<Integer> fitting) {
        List<Integer> exact = table.columnsNamed(usual);
        List<Integer> named = exact.isEmpty() ? table.columnsNamed(names) : exact;
        return table.only(
                named.isEmpty() ? fitting : named,
                "the " + usual,
                table.hasHeader()
                        ? "name one '" + usual + "'"
                        : "name the columns in a first line such as time,pair,bid,ask,volume");
    }

    private static List<Integer> without(DelimitedTable table, List<Integer> columns, String names) {
        return columns.stream()
                .filter(column -> !table.columnsNamed(names).contains(column))
                .toList();
    }

    /// Words may follow the price; a further number could be the price, or its decimals.
    private static Columns positions(DelimitedTable table, TableRow row) {
        boolean beginsWithName = Cells.amount(row.cell(0)).isEmpty()
                && QuoteCells.isName(row.cell(0))
                && (row.width() < 3 || Cells.isNumber(row.cell(2)));
        int base = CurrencyNames.isAnyCode(row.cell(0))
                        || beginsWithName
                        || row.cells().size() == 3
                ? 0
                : 1;
        if (QuoteCells.isName(row.cell(base))) {
            QuoteCells.currency(
                    table, row,
                    base); // a wrong name also hides the table's shape, so it is the first mistake to report
        }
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
