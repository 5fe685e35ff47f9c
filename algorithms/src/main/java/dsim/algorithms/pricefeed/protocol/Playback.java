package dsim.algorithms.pricefeed.protocol;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.pricefeed.input.QuoteScript;
import dsim.algorithms.pricefeed.input.QuoteScript.Row;
import dsim.algorithms.pricefeed.market.Quote;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// One pass through a script, whose first row is due at once.
final class Playback {

    private final ImmutableList<Row> rows;
    private final long firstMicros;
    private final Duration begun;
    private final long begunMicros;
    private int next;

    /// Begins the pass.
    ///
    /// @param uptime the feed's uptime now
    /// @param nowMicros the feed's clock now, from which the timestamps count
    Playback(QuoteScript script, Duration uptime, long nowMicros) {
        this.rows = script.rows();
        this.firstMicros = rows.getFirst().arrivesMicros();
        this.begun = uptime;
        this.begunMicros = nowMicros;
    }

    boolean isFinished() {
        return next == rows.size();
    }

    /// The uptime at which the next row is due. The pass must not be finished.
    Duration nextDue() {
        return begun.plus(rows.get(next).arrivesMicros() - firstMicros, ChronoUnit.MICROS);
    }

    /// Advances to an uptime, and returns the quotes that have become due.
    List<Quote> advanceTo(Duration uptime, Layout layout) {
        List<Quote> due = new ArrayList<>();
        while (!isFinished() && nextDue().compareTo(uptime) <= 0) {
            Quote quote = rows.get(next++).quote();
            due.add(new Quote(
                    Math.max(0, begunMicros + quote.micros() - firstMicros),
                    quote.base(),
                    quote.in(),
                    layout.rounded(quote.price())));
        }
        return due;
    }
}
