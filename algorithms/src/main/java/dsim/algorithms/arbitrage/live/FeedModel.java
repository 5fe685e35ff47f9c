package dsim.algorithms.arbitrage.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.LiveModel;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.pricefeed.input.QuoteScript.Row;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.protocol.Layout;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// The feed of a recorded `live arbitrage`: a script of the quotes that arrived.
public final class FeedModel implements LiveModel {

    private final ArbitrageConfig config;
    private final List<Row> rows = new ArrayList<>();

    public FeedModel(ArbitrageConfig config) {
        this.config = config;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Quotes datagram) {
            datagram.quotes().forEach(quote -> rows.add(new Row(event.timeNanos() / 1000, quote)));
        }
    }

    /// A feed publishes at times of its own.
    @Override
    public boolean isAnswer(Object request, Object message) {
        return false;
    }

    @Override
    public Parts parts() {
        long feedClock = rows.stream()
                .mapToLong(row -> row.quote().micros() - row.arrivesMicros())
                .max()
                .orElseThrow(() -> new IllegalArgumentException("no quote has arrived"));
        List<Quote> fresh = rows.stream()
                .filter(row -> row.arrivesMicros() + feedClock - row.quote().micros()
                        <= config.rules().maxAgeMicros())
                .map(Row::quote)
                .toList();
        long first = fresh.stream().mapToLong(Quote::micros).min().orElseThrow();
        String script = fresh.stream()
                .map(quote -> "\n      " + (quote.micros() - first) + "us," + quote.base() + "," + quote.in() + ","
                        + quote.price())
                .collect(Collectors.joining());
        String layout =
                config.layout().orElse(Layout.OLD).name().toLowerCase(Locale.ROOT); // the old one keeps all digits
        return new Parts(
                Duration.ZERO,
                ImmutableMap.of("params.feed", "feed"),
                ImmutableList.of(
                        "feed:\n  run: pricefeed\n  params:\n    layout: " + layout + "\n    script: |" + script),
                ImmutableList.of(),
                ImmutableList.of("{always: loops-pay}"),
                ImmutableList.of(
                        "The feed's clock is exact here, and its silences are gaps in its script.",
                        "Quotes that had expired when they arrived are left out: " + (rows.size() - fresh.size())
                                + "."));
    }
}
