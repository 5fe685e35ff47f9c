package dsim.algorithms.arbitrage.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.arbitrage.exchange.Exchange;
import dsim.algorithms.arbitrage.exchange.ExchangeConfig;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the search with an enumeration of all cycles, on generated books with fees, spreads and withdrawn prices.
class ExchangeBookTest {

    private static final ImmutableList<Currency> CURRENCIES = Stream.of(
                    "USD", "T", "1INCH", "ANETx", "币安人生", "1000000BABYDOGE")
            .map(Currency::of)
            .collect(ImmutableList.toImmutableList());

    private final Map<Pair, Ticker> market = new LinkedHashMap<>();
    private double fee;

    @ParameterizedTest
    @EnumSource(ArbitrageConfig.Search.class)
    @Tag("proof")
    void agreesWithEnumerationAfterEveryUpdate(ArbitrageConfig.Search search) {
        int paying = 0;
        for (int seed = 0; seed < 30; seed++) {
            Rng rng = new Rng(StreamKey.of(Seed.of(seed), "book"));
            market.clear();
            fee = rng.pick(List.of(0.0, 0.001, 0.004));
            QuoteBoard board = new QuoteBoard(new ArbitrageConfig(
                    Optional.of(Address.of("market", 1)),
                    new ExchangeConfig(
                            Optional.of(Exchange.KRAKEN), Optional.empty(), Optional.empty(), Optional.empty()),
                    Optional.of(fee),
                    Optional.empty(),
                    Duration.ofMinutes(9),
                    Duration.ofSeconds(3),
                    new QuoteRules(Duration.ofSeconds(1), Optional.empty(), QuoteRules.Inverse.UNLESS_QUOTED),
                    ArbitrageConfig.Clock.OWN,
                    search,
                    Optional.empty(),
                    false,
                    true,
                    true));
            ExchangeBook book = new ExchangeBook(board);
            Map<String, Cycle> open = new HashMap<>();
            double peak = 0;
            double reported = 0;
            for (int i = 0; i < 60; i++) {
                String where = "seed " + seed + ", update " + i;
                Ticker ticker = ticker(rng);
                market.put(ticker.pair(), ticker);
                book.put(ticker, i * 60_000_000L);
                follow(board.update(), open);
                if (i % 10 == 0) {
                    board.triangles().reset();
                    peak = 0;
                    reported = 0;
                }
                peak = Math.max(peak, best(new ArrayList<>(), 3, 3));
                reported = board.triangles()
                        .better()
                        .map(cycle -> 1 + cycle.profit())
                        .orElse(reported);

                assertEquals(best(new ArrayList<>(), 2, CURRENCIES.size()) > 1, !open.isEmpty(), where);
                open.values()
                        .forEach(cycle -> assertEquals(factor(cycle.currencies()), 1 + cycle.profit(), 1e-12, where));
                assertEquals(peak, reported, 1e-12, where);
                paying += open.isEmpty() ? 0 : 1;
            }
        }
        assertTrue(paying > 300 && paying < 1500, "both answers must be common among the 1,800 books: " + paying);
    }

    private static void follow(List<QuoteBoard.Update> updates, Map<String, Cycle> open) {
        for (QuoteBoard.Update update : updates) {
            switch (update.change()) {
                case FOUND, REPRICED -> open.put(update.cycle().route(), update.cycle());
                case EXPIRED, UNPROFITABLE -> open.remove(update.cycle().route());
            }
        }
    }

    private static Ticker ticker(Rng rng) {
        int base = rng.below(CURRENCIES.size());
        int in = (base + 1 + rng.below(CURRENCIES.size() - 1)) % CURRENCIES.size();
        double bid = Math.pow(7, base - in) * (0.992 + 0.012 * rng.nextDouble());
        double ask = bid * (1 + 0.008 * rng.nextDouble());
        return new Ticker(
                new Pair(CURRENCIES.get(base), CURRENCIES.get(in)),
                rng.below(5) == 0 ? 0 : bid,
                rng.below(5) == 0 ? 0 : ask,
                1,
                1);
    }

    /// The largest factor of the cycles that begin with a path, and whose first currency is their smallest.
    private double best(List<Currency> path, int shortest, int longest) {
        double best = path.size() < shortest ? 0 : factor(path);
        for (Currency next : CURRENCIES) {
            if (path.isEmpty()
                    || (path.size() < longest && !path.contains(next) && next.compareTo(path.getFirst()) > 0)) {
                path.add(next);
                best = Math.max(best, best(path, shortest, longest));
                path.remove(next);
            }
        }
        return best;
    }

    private double factor(List<Currency> cycle) {
        double factor = 1;
        for (int i = 0; i < cycle.size() && factor > 0; i++) {
            Pair pair = new Pair(cycle.get(i), cycle.get((i + 1) % cycle.size()));
            Ticker sold = market.get(pair);
            Ticker bought = market.get(pair.reversed());
            factor *= (1 - fee)
                    * Math.max(
                            sold == null ? 0 : sold.bid(), bought == null || bought.ask() == 0 ? 0 : 1 / bought.ask());
        }
        return factor;
    }
}
