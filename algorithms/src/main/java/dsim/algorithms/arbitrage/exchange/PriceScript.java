package dsim.algorithms.arbitrage.exchange;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The prices that a simulated exchange plays. A row is `seconds,pair,bid,ask`, and may end with the sizes of bid and
/// ask.
public record PriceScript(ImmutableList<Row> rows) {

    /// A ticker, and its time since the exchange first started.
    public record Row(long micros, Ticker ticker) {

        /// The row as [#parse] reads it.
        String text() {
            return String.join(
                    ",",
                    Numbers.exact(micros / 1e6),
                    ticker.pair().toString(),
                    Numbers.exact(ticker.bid()),
                    Numbers.exact(ticker.ask()),
                    Numbers.exact(ticker.bidSize()),
                    Numbers.exact(ticker.askSize()));
        }
    }

    /// Reads a script, in which `#` begins a comment.
    ///
    /// @throws IllegalArgumentException with the line and the cause
    public static PriceScript parse(String text) {
        List<Row> rows = new ArrayList<>();
        List<String> lines = text.replaceAll("#.*", "").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).isBlank()) {
                    rows.add(row(Splitter.on(',').trimResults().splitToList(lines.get(i))));
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + " of the script: " + e.getMessage(), e);
            }
        }
        if (rows.isEmpty()) {
            throw new IllegalArgumentException("the script contains no prices; a row is seconds,pair,bid,ask");
        }
        rows.sort(Comparator.comparingLong(Row::micros));
        return new PriceScript(ImmutableList.copyOf(rows));
    }

    private static Row row(List<String> cells) {
        boolean hasSizes = cells.size() == 6;
        if (cells.size() != 4 && !hasSizes) {
            throw new IllegalArgumentException("expected seconds,pair,bid,ask, and perhaps the sizes of bid and ask");
        }
        double seconds = number(cells.get(0));
        if (!(seconds >= 0 && seconds < 1e9)) {
            throw new IllegalArgumentException("expected the seconds since the start, found '" + cells.get(0) + "'");
        }
        return new Row(
                Math.round(seconds * 1e6),
                new Ticker(
                        Pair.parse(cells.get(1)),
                        number(cells.get(2)),
                        number(cells.get(3)),
                        hasSizes ? number(cells.get(4)) : 0,
                        hasSizes ? number(cells.get(5)) : 0));
    }

    private static double number(String cell) {
        try {
            return Double.parseDouble(cell);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("expected a number such as 1.25, found '" + cell + "'", e);
        }
    }
}
