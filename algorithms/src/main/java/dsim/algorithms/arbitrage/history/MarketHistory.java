package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.ExchangeBook;
import dsim.algorithms.arbitrage.protocol.QuoteBoard;
import dsim.algorithms.arbitrage.protocol.QuoteRules;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The true prices of a simulated exchange, from which it follows when a cycle paid. Rows of the exchange's script
/// serve as its clock.
public final class MarketHistory {

    /// A time in which a cycle paid without a break. It has no end if the cycle still paid when the run ended.
    public record Window(String route, long fromNanos, Optional<Long> toNanos) {}

    /// A cycle that paid after a row of the script.
    record Find(Cycle cycle, int row) {}

    private final QuoteRules rules;
    private final Predicate<Pair> selection;
    private final QuoteBoard board;
    private final ExchangeBook book;
    private final Map<Pair, TreeMap<Integer, Ticker>> tickers = new HashMap<>();
    private final Map<Integer, Long> nanosOfRow = new HashMap<>();
    private final List<Find> finds = new ArrayList<>();

    MarketHistory(ArbitrageConfig detector) {
        rules = detector.rules().onExchange();
        selection = detector.market().selection();
        board = new QuoteBoard(detector);
        book = new ExchangeBook(board);
    }

    void add(Prices prices, long nanos) {
        nanosOfRow.putIfAbsent(prices.row(), nanos); // a restarted exchange repeats its latest row
        for (Ticker ticker : Iterables.filter(prices.tickers(), each -> selection.test(each.pair()))) {
            historyOf(ticker.pair()).put(prices.row(), ticker);
            book.put(ticker, 0);
        }
        board.update().stream()
                .filter(update -> update.change() == QuoteBoard.Change.FOUND)
                .forEach(update -> finds.add(new Find(update.cycle(), prices.row())));
    }

    /// The cycles that the detector would have found on a line without delays and gaps.
    List<Find> finds() {
        return finds;
    }

    Window windowOf(Find find) {
        Cycle cycle = find.cycle();
        int from = find.row();
        for (int row = lastChange(cycle, from); pays(cycle, row); row = lastChange(cycle, row - 1)) {
            from = row;
        }
        Optional<Integer> to = nextChange(cycle, find.row());
        while (to.isPresent() && pays(cycle, to.get())) {
            to = nextChange(cycle, to.get());
        }
        return new Window(cycle.route(), nanosOfRow.getOrDefault(from, 0L), to.map(nanosOfRow::get));
    }

    private int lastChange(Cycle cycle, int upTo) {
        return histories(cycle)
                .map(each -> each.floorKey(upTo))
                .filter(Objects::nonNull)
                .reduce(0, Math::max);
    }

    private Optional<Integer> nextChange(Cycle cycle, int after) {
        return histories(cycle)
                .map(each -> each.higherKey(after))
                .filter(Objects::nonNull)
                .min(Integer::compare);
    }

    private Stream<NavigableMap<Integer, Ticker>> histories(Cycle cycle) {
        return cycle.steps().stream()
                .flatMap(step -> Stream.of(step.pair(), step.pair().reversed()))
                .map(this::historyOf);
    }

    private NavigableMap<Integer, Ticker> historyOf(Pair pair) {
        return tickers.computeIfAbsent(pair, _ -> new TreeMap<>());
    }

    boolean pays(Cycle cycle, int row) {
        List<Step> steps = new ArrayList<>();
        for (Step step : cycle.steps()) {
            Pair pair = new Pair(step.from(), step.to());
            ExchangeBook.quote(tickerAt(pair, row), tickerAt(pair.reversed(), row), 0)
                    .ifPresent(quote -> steps.add(new Step(quote, false, step.fee())));
        }
        return steps.size() == cycle.steps().size() && rules.isProfitable(new Cycle(ImmutableList.copyOf(steps)));
    }

    private Ticker tickerAt(Pair pair, int row) {
        Map.Entry<Integer, Ticker> latest = historyOf(pair).floorEntry(row);
        return latest == null ? Ticker.withdrawn(pair) : latest.getValue();
    }

    /// When the exchange published a row.
    long nanosOf(int row) {
        return nanosOfRow.getOrDefault(row, 0L);
    }
}
