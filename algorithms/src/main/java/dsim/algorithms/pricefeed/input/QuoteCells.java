package dsim.algorithms.pricefeed.input;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Offer;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.document.Numbers;
import dsim.reports.table.Cells;
import dsim.reports.table.DecimalMark;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import dsim.reports.table.TimeUnits;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Parses the cells of a table of rates, whatever its shape, and collects its quotes.
final class QuoteCells {

    /// The names of a column of times.
    static final String TIME =
            "(time|timestamp|t|at|elapsed|zeit|epoch|unixtime)(in)?([mnu\u00b5]?s|sec|seconds|millis|milliseconds|micros|microseconds|min|h)?"
                    + "|ms|seconds|millis|milliseconds|micros|microseconds";

    /// ISO 4217's code for "no currency". It stands for the currency of a bank whose table does not name it.
    static final Currency HOME = Currency.of("XXX");

    private static final Comparator<Quote> BY_TIME = Comparator.comparingLong(Quote::micros);

    private static final Pattern NAME = Pattern.compile("[0-9]*[A-Za-z]");

    private static final ImmutableMap<String, BigDecimal> MICROS = ImmutableMap.of(
            "ns", new BigDecimal("0.001"),
            "us", BigDecimal.ONE,
            "ms", BigDecimal.valueOf(1_000),
            "s", BigDecimal.valueOf(1_000_000),
            "min", BigDecimal.valueOf(60_000_000),
            "h", BigDecimal.valueOf(3_600_000_000L));

    private final DelimitedTable table;
    private final DecimalMark mark;
    private final Optional<String> timeUnit;

    /// The columns of dates, and of times of day without a date.
    private final List<Integer> dates;

    private final List<Integer> hours;
    private final List<Integer> numericDates;
    private final Map<Integer, SlashDates> slashDates = new TreeMap<>();
    private final List<Quote> quotes = new ArrayList<>();

    /// The line of the first quote of each currency, in the order of the table.
    private final Map<Currency, Integer> firstLines = new LinkedHashMap<>();

    private boolean hasDates;

    /// The number of prices of a currency in itself that were not 1.
    private int skipped;

    /// Prepares to read a table.
    ///
    /// @param time the column of the times; -1 if there is none
    /// @param prices the columns of the prices
    QuoteCells(DelimitedTable table, int time, List<Integer> prices) {
        this.table = table;
        dates = dateColumns(table);
        numericDates = NumericDates.columns(table);
        hours = table.columnsOf(QuoteCells::isTimeOfDay);
        mark = table.decimalMark(
                ImmutableList.<Integer>builder().add(time).addAll(prices).build());
        timeUnit = TimeUnits.ofColumn(table.name(time))
                .or(() -> Optional.of(Cells.key(table.name(time)).replaceFirst("^(timestamp|time|elapsed|t)(in)?", ""))
                        .filter(MICROS::containsKey)
                        .filter(unit -> !unit.equals("s"))); // "ts" is a timestamp
    }

    /// The columns of dates, in any notation.
    static List<Integer> dateColumns(DelimitedTable table) {
        List<Integer> written = table.columnsOf(CalendarTime::matches);
        List<Integer> plain = written.isEmpty() ? NumericDates.columns(table) : written;
        return plain.isEmpty() ? table.columnsOf(SlashDates::matches) : plain;
    }

    static boolean isTimeOfDay(String cell) {
        return cell.matches("[0-9]{1,2}:[0-9]{2}.*");
    }

    /// Whether a cell is a number that is too large for anything but a time since 1970.
    static boolean isUnixTime(String cell) {
        return cell.matches("[0-9]{9,}([.,][0-9]+)?");
    }

    private boolean isCalendar(int time) {
        return !dates.isEmpty() && (dates.contains(time) || hours.contains(time));
    }

    /// Refuses the table if one of its columns may change the quotes, and otherwise names those that were not read.
    /// Call it after the last row.
    ///
    /// @param used the columns of time, currencies and prices
    /// @return a clause for the summary
    String review(int time, List<Integer> used, boolean hasBothSides) {
        List<Integer> all = new ArrayList<>(used);
        if (isCalendar(time)) {
            int date = dates.contains(time) ? time : dates.getFirst();
            all.add(date);
            if (table.sample().stream().anyMatch(row -> !row.cell(date).contains(":"))) {
                hours.stream().limit(1).forEach(all::add);
            }
        } else if (time >= 0) {
            DoubtfulColumns.refuseTimes(table, time, timeUnit.isPresent(), dates);
        }
        DoubtfulColumns.refuseCosts(table, all, hasBothSides);
        refuseLookAlikes();
        return table.unused(all)
                + (skipped == 0
                        ? ""
                        : "; read but skipped " + Numbers.counted(skipped, "price") + " of a currency in itself")
                + (time < 0 && quotes.stream().allMatch(quote -> quote.micros() == 0) && separateRepetitions()
                        ? "; without times, a market that is quoted again begins the next moment"
                        : "");
    }

    /// Two spellings of one currency would hide each cycle that passes through both.
    private void refuseLookAlikes() {
        Map<String, Currency> byPlainCode = new HashMap<>();
        firstLines.forEach((currency, line) -> {
            Currency other = byPlainCode.putIfAbsent(CurrencyNames.plainCode(currency), currency);
            if (other != null) {
                throw new TableException(
                        line,
                        "'" + other + "' and '" + currency + "' may be one currency. If they are, spell them alike;"
                                + " otherwise give one of them a code with other letters");
            }
        });
    }

    /// Quotes of one moment would replace each other unseen, so each repetition of a market is a microsecond later.
    private boolean separateRepetitions() {
        Set<List<Currency>> markets = new HashSet<>();
        long micros = 0;
        for (int i = 0; i < quotes.size(); i++) {
            Quote quote = quotes.get(i);
            List<Currency> market = List.of(quote.base(), quote.in());
            if (markets.contains(market)) {
                markets.clear();
                micros++;
            }
            markets.add(market);
            quotes.set(i, new Quote(micros, quote.base(), quote.in(), quote.price(), quote.offer()));
        }
        return micros > 0;
    }

    /// Whether a cell may be the name of a currency or a pair, of any length.
    static boolean isName(String cell) {
        return NAME.matcher(cell).lookingAt();
    }

    static Currency currency(DelimitedTable table, TableRow row, int column) {
        String code = row.cell(column);
        if (CurrencyNames.isAnyCode(code)) {
            return Currency.of(code);
        }
        String upper = code.toUpperCase(Locale.ROOT);
        throw table.mistake(
                row,
                column,
                "expected a currency in capitals such as USD, found " + Cells.shown(code)
                        + (CurrencyNames.isCode(upper) ? ". Did you mean " + upper + "?" : ""));
    }

    /// The number in a cell; empty if the cell contains anything else.
    Optional<Double> number(TableRow row, int column) {
        return mark.plain(row.cell(column)).map(Double::parseDouble);
    }

    /// The price of one unit, where the cell may give the price of several units.
    double price(TableRow row, int column, long units) {
        return mark.plain(row.cell(column))
                .map(price -> units == 1
                        ? Double.parseDouble(price)
                        : new BigDecimal(price)
                                .divide(BigDecimal.valueOf(units), MathContext.DECIMAL128)
                                .doubleValue())
                .filter(Quote::isPrice)
                .orElseThrow(() -> table.mistake(
                        row, column, "expected a positive price such as 1.25, found " + Cells.shown(row.cell(column))));
    }

    /// The time of a row; 0 if the column is -1.
    long micros(TableRow row, int column) {
        if (column < 0) {
            return 0;
        } else if (isCalendar(column)) {
            return calendarMicros(row, dates.contains(column) ? column : dates.getFirst());
        }
        String cell = row.cell(column);
        String unit = Cells.unit(cell);
        Optional<BigDecimal> amount =
                mark.plain(Cells.amount(cell)).map(BigDecimal::new).filter(time -> time.signum() >= 0);
        Optional<BigDecimal> micros = amount.flatMap(time -> Optional.ofNullable(
                        MICROS.get(unit.isEmpty() ? timeUnit.orElseGet(() -> unitOf(time)) : unit))
                .map(time::multiply));
        if (micros.isEmpty()) {
            throw table.mistake(
                    row,
                    column,
                    "expected a time in seconds such as 1.5, with a unit such as 1500ms, or such as 2031-03-04"
                            + " 09:00:00, found "
                            + Cells.shown(cell));
        } else if (micros.get().compareTo(BigDecimal.valueOf(Quote.LATEST)) > 0) {
            throw table.mistake(
                    row, column, "more than 292 years" + (unit.isEmpty() ? "; for microseconds add us" : ""));
        }
        return micros.get().setScale(0, RoundingMode.HALF_EVEN).longValue(); // programs write 0.30000000000000004
    }

    /// Times since 1970 have 10 digits in seconds from the year 2001 on, and three more for each smaller unit.
    private static String unitOf(BigDecimal time) {
        return switch (time.precision() - time.scale()) {
            case 13 -> "ms";
            case 16 -> "us";
            case 19 -> "ns";
            default -> "s";
        };
    }

    private long calendarMicros(TableRow row, int column) {
        hasDates = true;
        String date = SlashDates.matches(row.cell(column))
                ? slashDates
                        .computeIfAbsent(column, _ -> new SlashDates(table, column))
                        .yearFirst(row)
                : row.cell(column);
        String time = hours.isEmpty() || date.contains(":") ? date : date + " " + row.cell(hours.getFirst());
        return (numericDates.contains(column) ? numericMicros(row, date) : CalendarTime.micros(time))
                .filter(Quote::isTime)
                .orElseThrow(() -> table.mistake(
                        row,
                        column,
                        "expected a time from 1970 to 2261 such as 2031-03-04 09:00:00, found "
                                + Cells.shown(row.cell(column) + time.substring(date.length()))));
    }

    private Optional<Long> numericMicros(TableRow row, String date) {
        boolean hasHour = !hours.isEmpty() && date.matches("[0-9]+");
        return CalendarTime.micros("1970-01-01 " + (hasHour ? row.cell(hours.getFirst()) : "00:00"))
                .flatMap(hour -> NumericDates.micros(date).map(day -> day + hour));
    }

    /// Adds a quote, unless it is the price of a currency in itself.
    void add(TableRow row, long micros, Currency base, Currency in, double price) {
        add(row, micros, base, in, new Offer(Offer.Side.NEITHER, price, 0, false));
    }

    /// Adds the quote for a price of the pair base/in.
    void add(TableRow row, long micros, Currency base, Currency in, Offer offer) {
        if (quotes.size() == QuoteScript.MOST) {
            throw new TableException(row.line(), "a script has at most " + QuoteScript.MOST + " quotes");
        } else if (!base.equals(in)) {
            firstLines.putIfAbsent(base, row.line());
            firstLines.putIfAbsent(in, row.line());
            quotes.add(
                    offer.side() == Offer.Side.NEITHER
                            ? new Quote(micros, base, in, offer.price())
                            : offer.quote(micros, new Pair(base, in)));
        } else if (offer.price() != 1) {
            skipped++;
        }
    }

    boolean hasSkipped() {
        return skipped > 0;
    }

    /// The quotes in the order of the file. Quotes with dates are sorted, since banks list the newest first or one
    /// market after another.
    QuoteTable table(boolean isPlain, String summary) {
        if (hasDates) {
            quotes.sort(BY_TIME);
        }
        ImmutableList.Builder<QuoteScript.Row> rows = ImmutableList.builder();
        long latest = 0;
        for (Quote quote : quotes) {
            latest = Math.max(latest, quote.micros());
            rows.add(new QuoteScript.Row(latest, quote));
        }
        QuoteScript script = new QuoteScript(rows.build());
        boolean needsSorting = script.needsSorting();
        Quote first = needsSorting ? Collections.min(quotes, BY_TIME) : quotes.getFirst();
        return new QuoteTable(
                script,
                hasDates || script.hasUnixTimes() ? first.micros() : 0,
                summary + (hasDates || needsSorting ? "; in the order of their dates" : ""),
                isPlain);
    }
}
