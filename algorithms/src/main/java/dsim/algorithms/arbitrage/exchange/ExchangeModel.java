package dsim.algorithms.arbitrage.exchange;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.LiveModel;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.PairList;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Turns the recording of an exchange into a [SimulatedExchange] that publishes each price at the time at which it
/// arrived.
public final class ExchangeModel implements LiveModel {

    /// Keeps the scenario well below the limit for files.
    private static final int SCRIPT_LENGTH_MAX = 12 << 20;

    private final StringBuilder script = new StringBuilder();
    private final Set<Pair> priced = new LinkedHashSet<>();
    private final Set<Pair> halted = new HashSet<>();
    private long lastMicros;
    private boolean isCut;
    private boolean hasAnyPrice;

    @Override
    public void on(TraceEvent event) {
        if (isCut) {
            return;
        }
        isCut = script.length() > SCRIPT_LENGTH_MAX;
        if (isCut || event.subject() instanceof Interrupted) {
            add(event, priced.stream().map(Ticker::withdrawn).toList());
        } else if (event.subject() instanceof Prices prices) {
            add(
                    event,
                    prices.tickers().stream()
                            .filter(each -> !halted.contains(each.pair()))
                            .toList());
        } else if (event.subject() instanceof PairList list) {
            list.trading().forEach(halted::remove);
            halted.addAll(list.halted());
            add(
                    event,
                    list.halted().stream()
                            .filter(priced::contains)
                            .map(Ticker::withdrawn)
                            .toList());
        }
    }

    /// Each message gets a microsecond of its own, because the detector has searched after each message.
    private void add(TraceEvent event, List<Ticker> tickers) {
        lastMicros = Math.max(lastMicros + 1, event.timeNanos() / 1000);
        for (Ticker ticker : tickers) {
            script.append("\n      ").append(new PriceScript.Row(lastMicros, ticker).text());
            if (ticker.hasPrice()) {
                hasAnyPrice = true;
                priced.add(ticker.pair());
            } else {
                priced.remove(ticker.pair());
            }
        }
    }

    /// The times in the script already include the delay of the real line.
    @Override
    public boolean isAnswer(Object request, Object message) {
        return false;
    }

    @Override
    public Parts parts() {
        if (!hasAnyPrice) {
            throw new IllegalArgumentException("no price has arrived");
        }
        ImmutableList.Builder<String> omitted = ImmutableList.builder();
        omitted.add("The delay of the real line, TLS, and the prices during gaps.");
        if (isCut) {
            omitted.add("All prices after " + Numbers.seconds(lastMicros / 1e6)
                    + ", because a scenario has no room for more.");
        }
        return new Parts(
                Duration.ZERO,
                ImmutableMap.of("params.feed", "market", "params.url", "none"),
                ImmutableList.of("market:\n  run: currency-exchange\n  params:\n    script: |" + script),
                ImmutableList.of(),
                ImmutableList.of("{always: no-false-loops}"),
                omitted.build());
    }

    @Override
    public boolean isFull() {
        return isCut;
    }
}
