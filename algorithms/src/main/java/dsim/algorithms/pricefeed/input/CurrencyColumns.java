package dsim.algorithms.pricefeed.input;

import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.document.Numbers;
import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads a table with a column for each currency or pair. If each row begins with a currency too, as in a matrix of
/// cross rates, a cell is the price of the row's currency in the column's currency. A central bank's table has its own
/// currency in every row.
final class CurrencyColumns {

    /// A column with the price of some units in the bank's own currency, such as `100 JPY`.
    private static final Pattern UNITS = Pattern.compile("(10{0,6}) ?([A-Z]{3})");

    private static final Pattern NO_CURRENCY = Pattern.compile(
            "BID|ASK|MID|LOW|BUY|QTY|VOL|ROW|DAY|FEE|TAX|MARKUP|MARGIN|CHARGE|VOLUME|AMOUNT|SPREAD|MILLIS|MICROS");
    private static final TableKind KIND =
            new TableKind(row -> row.has(Cells::isNumber), QuoteCells.TIME + "|date|[0-9]*[a-z]{3}|(fx)?[a-z]{6}");

    private final DelimitedTable table;
    private final List<Integer> prices;

    /// The column with the currency of each row.
    private final Optional<Integer> bases;

    private final Set<String> rowNames;
    private final Currency home;
    private final int time;
    private final QuoteCells cells;
    private int quotes;

    private CurrencyColumns(DelimitedTable table, List<Integer> prices, Optional<Integer> bases) {
        this.table = table;
        this.prices = prices;
        this.bases = bases;
        rowNames = rowNames(table);
        home = home();
        time = Stream.concat(
                        QuoteCells.dateColumns(table).stream(),
                        table.columnsNamed(QuoteCells.TIME + "|date|day").stream())
                .filter(column -> !prices.contains(column)) // T may be a currency
                .findFirst()
                .orElse(bases.isEmpty() && !prices.contains(0) && table.sample().size() > 1 ? 0 : -1);
        cells = new QuoteCells(table, time, prices);
    }

    /// Reads a table; empty if it has another shape.
    static Optional<QuoteTable> read(String text) {
        DelimitedTable table = DelimitedTable.read(text, KIND, new TableOptions(true, Optional.empty()));
        RateSquare.refuseUnnamedRows(table);
        Set<String> rowNames = rowNames(table);
        List<Integer> prices =
                table.columns(column -> isMarket(name(table, column)) || rowNames.contains(table.name(column)));
        boolean isMatrix = prices.stream().map(table::name).anyMatch(rowNames::contains);
        List<Integer> codes = table.sample().isEmpty()
                ? List.of()
                : table.columns(column -> (isMatrix && column == 0)
                        || table.sample().stream().anyMatch(row -> CurrencyNames.isCode(row.cell(column))));
        prices = prices.stream().filter(column -> !codes.contains(column)).toList();
        boolean isWide = prices.size() > 1
                && codes.size() <= 1
                && table.columnsOf(CurrencyNames::isPair).isEmpty();
        return isWide
                ? Optional.of(new CurrencyColumns(table, prices, codes.stream().findFirst()).read())
                : Optional.empty();
    }

    /// The currencies with which the rows of a matrix begin.
    private static Set<String> rowNames(DelimitedTable table) {
        Set<String> names = new HashSet<>();
        for (TableRow row : table.raggedRows()) {
            if (!CurrencyNames.isAnyCode(row.cell(0)) || !names.add(row.cell(0))) {
                break;
            }
        }
        return names;
    }

    /// The Bank of Canada calls its columns `FXUSDCAD`. Yahoo Finance writes `JPY=X` for USD/JPY.
    private static String name(DelimitedTable table, int column) {
        String name = table.name(column);
        if (name.matches("[A-Z]{3}=X")) {
            return "USD" + name;
        }
        return name.startsWith("FX") && CurrencyNames.isPair(name.substring(2)) ? name.substring(2) : name;
    }

    /// In a header, only a slash tells a pair of long codes from a name such as `BID_SIZE`.
    private static boolean isPair(String name) {
        return CurrencyNames.isPair(name) || (name.contains("/") && CurrencyNames.isAnyPair(name));
    }

    private static boolean isMarket(String name) {
        return (CurrencyNames.isCode(name)
                        || isPair(name)
                        || UNITS.matcher(name).matches())
                && !NO_CURRENCY.matcher(name).matches();
    }

    /// The currency whose price is always 1, or the euro in a table that begins as the tables of the European Central
    /// Bank do.
    private Currency home() {
        List<String> names = prices.stream().map(table::name).toList();
        return prices.stream()
                .filter(column -> CurrencyNames.isCode(table.name(column)))
                .filter(column ->
                        table.sample().stream().allMatch(row -> row.cell(column).matches("1([.,]0*)?")))
                .map(column -> Currency.of(table.name(column)))
                .findFirst()
                .orElse(
                        names.subList(0, 2).equals(List.of("USD", "JPY"))
                                        && names.contains("CZK")
                                        && !names.contains("EUR")
                                ? Currency.of("EUR")
                                : QuoteCells.HOME);
    }

    private QuoteTable read() {
        PriceColumns.refuseOthers(table, List.of());
        int rows = 0;
        int missing = 0;
        for (TableRow row : table.rows()) {
            long micros = cells.micros(row, time);
            for (int column : prices) {
                if (Cells.isMissing(row.cell(column))) {
                    missing += bases.map(row::cell).equals(Optional.of(table.name(column)))
                            ? 0
                            : 1; // the diagonal may be empty
                } else {
                    add(row, column, micros);
                }
            }
            rows++;
        }
        List<Integer> used = new ArrayList<>(prices);
        used.add(time);
        bases.ifPresent(used::add);
        String remarks = (missing == 0 ? "" : "; " + Numbers.counted(missing, "cell") + " without a price")
                + cells.review(time, used, false);
        return cells.table(
                remarks.isEmpty() && table.isWhole(rows) && (bases.isPresent() || hasPairs()),
                Numbers.counted(quotes, "quote") + " in " + Numbers.counted(prices.size(), "column") + meaning() + "; "
                        + table.summary(List.of(), rows) + remarks);
    }

    private void add(TableRow row, int column, long micros) {
        String name = name(table, column);
        Matcher units = UNITS.matcher(name);
        Currency base = bases.map(at -> QuoteCells.currency(table, row, at)).orElse(home);
        if (isPair(name)) {
            List<Currency> pair = CurrencyNames.split(name).orElseThrow();
            cells.add(row, micros, pair.get(0), pair.get(1), cells.price(row, column, 1));
        } else if (units.matches() && !rowNames.contains(name)) { // 1000CAT is a currency of its own
            double price = cells.price(row, column, Long.parseLong(units.group(1)));
            cells.add(row, micros, Currency.of(units.group(2)), base, price);
        } else if (base.toString().equals(name)) {
            cells.number(row, column)
                    .filter(Quote::isPrice)
                    .ifPresent(price -> cells.add(row, micros, base, base, price));
            return; // the diagonal is no quote
        } else {
            cells.add(row, micros, base, Currency.of(name), cells.price(row, column, 1));
        }
        quotes++;
    }

    private boolean hasPairs() {
        return prices.stream().anyMatch(column -> isPair(name(table, column)));
    }

    private String meaning() {
        if (hasPairs()) {
            return " of pairs";
        } else if (bases.isPresent()) {
            return ", each the price of the row's currency in that of the column";
        }
        return ", all against " + (home.equals(QuoteCells.HOME) ? "one unnamed currency, here XXX" : home)
                + ", so that they form no cycle";
    }
}
