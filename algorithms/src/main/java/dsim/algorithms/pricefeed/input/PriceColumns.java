package dsim.algorithms.pricefeed.input;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.algorithms.pricefeed.market.Offer;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.reports.table.Cells;
import dsim.reports.table.DecimalMark;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableRow;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;

/// The columns that together give the price of a row.
///
/// In a table without a header, dsim takes the last two columns as bid and ask if the ask would be at most 5 % above
/// the bid.
///
/// @param prices the column of the price, or the two columns of bid and ask
/// @param units the column that says how many units of the base have that price
/// @param sizes the two columns with the amounts on offer at the bid and at the ask, or none
record PriceColumns(List<Integer> prices, Optional<Integer> units, List<Integer> sizes) {

    static final String BID = "(best)?bid(price|rate)?";
    static final String ASK = "(best)?(ask|offer)(price|rate)?";
    static final String UNITS = "units?|nominal|per|einheit(en)?";

    /// Names that mean units at some banks, and the volume of a trade elsewhere.
    static final String AMOUNT = "amount|quantity|qty|scale|multiplier|factor";

    private static final String SIZE = "(size|qty|quantity)";
    private static final Pattern POWER_OF_TEN = Pattern.compile("10{0,6}");
    private static final Pattern SIDE = Pattern.compile("(?i)bid|ask|offer|buy|sell");

    static PriceColumns of(int price) {
        return new PriceColumns(List.of(price), Optional.empty(), List.of());
    }

    /// Finds the columns by their names.
    ///
    /// @param unitNames the names that mean units
    /// @param single finds the price if the table has no bid and ask
    static PriceColumns named(DelimitedTable table, String unitNames, IntSupplier single) {
        Optional<Integer> units = table.columnsNamed(unitNames).stream()
                .filter(table.columnsOf(Cells::hasDigit)::contains)
                .findFirst();
        refuseOthers(table, units.stream().toList());
        List<Integer> prices =
                pair(table, BID, ASK).or(() -> bankPair(table)).orElseGet(() -> List.of(single.getAsInt()));
        List<Integer> bidSizes = table.columnsNamed("bid" + SIZE);
        List<Integer> askSizes = table.columnsNamed("ask" + SIZE);
        boolean hasSizes = prices.size() == 2 && bidSizes.size() == 1 && askSizes.size() == 1;
        return new PriceColumns(
                prices, units, hasSizes ? List.of(bidSizes.getFirst(), askSizes.getFirst()) : List.of());
    }

    /// The last two columns of a table without a header, if they can only be bid and ask: both have decimals, and in
    /// nine rows of ten the second is at most 5 % above the first. The other rows may be crossed quotes.
    static Optional<PriceColumns> lastAsBidAndAsk(DelimitedTable table) {
        List<TableRow> rows = table.sample();
        int ask = rows.stream().mapToInt(TableRow::width).max().orElse(0) - 1;
        List<Integer> both = List.of(ask - 1, ask);
        if (!table.columnsOf(cell -> Cells.isNumber(cell) && !Cells.isDigits(cell))
                .containsAll(both)) {
            return Optional.empty();
        }
        DecimalMark mark = table.decimalMark(both);
        long fitting = rows.stream()
                .mapToDouble(row -> number(mark, row.cell(ask)) / number(mark, row.cell(ask - 1)))
                .filter(ratio -> ratio >= 1 && ratio <= 1.05)
                .count();
        return 10 * fitting >= 9L * rows.size()
                ? Optional.of(new PriceColumns(both, Optional.empty(), List.of()))
                : Optional.empty();
    }

    private static double number(DecimalMark mark, String cell) {
        return mark.plain(cell).map(Double::parseDouble).orElse(Double.NaN);
    }

    private static Optional<List<Integer>> pair(DelimitedTable table, String bid, String ask) {
        List<Integer> bids = table.columnsNamed(bid);
        List<Integer> asks = table.columnsNamed(ask);
        return bids.isEmpty() || asks.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        List.of(table.only(bids, "the bid", "rename one"), table.only(asks, "the ask", "rename one")));
    }

    /// Banks name the lower price "buy", and brokers the higher one.
    private static Optional<List<Integer>> bankPair(DelimitedTable table) {
        return pair(table, "buy(ing)?(price|rate)?", "sell(ing)?(price|rate)?")
                .filter(table.columnsOf(Cells::isNumber)::containsAll)
                .map(both -> {
                    QuoteCells cells = new QuoteCells(table, -1, both);
                    TableRow row = table.sample().getFirst();
                    return cells.price(row, both.get(0), 1) <= cells.price(row, both.get(1), 1)
                            ? both
                            : List.of(both.get(1), both.get(0));
                });
    }

    /// Refuses a table with a column that may change the meaning of its prices, other than those that are used.
    static void refuseOthers(DelimitedTable table, List<Integer> used) {
        for (int column : table.columns(each -> !used.contains(each))) {
            List<String> values =
                    table.sample().stream().map(row -> row.cell(column)).toList();
            String name = Cells.key(table.name(column));
            String advice;
            if (values.isEmpty()) {
                return;
            } else if (name.equals("side") || values.stream().allMatch(SIDE.asMatchPredicate())) {
                advice = "says which side a price is for: write both in one row, in columns named bid and ask";
            } else if (name.matches("(is)?(inverse|inverted)|direction|quotation")) {
                advice = "may invert a price: swap base and quote in those rows, and remove the column";
            } else if (name.matches(UNITS + "|" + AMOUNT)
                    && values.stream().map(Cells::whole).allMatch(POWER_OF_TEN.asMatchPredicate())
                    && values.stream().distinct().count() > 1) {
                advice = "may be the number of units that a price is for: then use the columns base,quote,units,price,"
                        + " otherwise name it 'volume'";
            } else {
                continue;
            }
            throw table.mistake(
                    table.sample().getFirst(),
                    column,
                    Cells.shown(table.hasHeader() ? table.name(column) : values.getFirst()) + " " + advice);
        }
    }

    /// All columns that are read.
    ImmutableList<Integer> used() {
        return ImmutableList.copyOf(Iterables.concat(units.stream().toList(), prices, sizes));
    }

    /// The bid or the ask of a row.
    Offer offer(DelimitedTable table, TableRow row, QuoteCells cells, Offer.Side side) {
        int index = side == Offer.Side.BID ? 0 : 1;
        double size = sizes.isEmpty()
                ? 0
                : cells.number(row, sizes.get(index)).filter(Quote::isPrice).orElse(0.0);
        return new Offer(side, cells.price(row, prices.get(index), units(table, row)), size, false);
    }

    /// Exchanges list a halted pair with a price of 0. Its other side may show an old price, which nobody offers
    /// either.
    boolean isHalted(TableRow row, QuoteCells cells) {
        return prices.stream().anyMatch(column -> cells.number(row, column).equals(Optional.of(0.0)));
    }

    long units(DelimitedTable table, TableRow row) {
        if (units.isEmpty()) {
            return 1;
        }
        String number = Cells.whole(row.cell(units.get()));
        if (!POWER_OF_TEN.matcher(number).matches()) {
            throw table.mistake(
                    row,
                    units.get(),
                    "expected the units that the price is for, such as 1 or 100, found " + Cells.shown(number)
                            + ": if the column has the size of a trade, name it 'volume'");
        }
        return Long.parseLong(number);
    }
}
