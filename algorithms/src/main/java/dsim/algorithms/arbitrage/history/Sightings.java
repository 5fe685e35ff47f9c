package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.MarketMoved;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.check.Measurement;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/// Records when detectors saw the cycles of a simulated exchange.
public final class Sightings implements MessageSink {

    public static final Aggregate<Sightings> OF_RUN = new Aggregate<>(Sightings::new);

    public enum Outcome {
        IN_TIME("in time", "in time"),
        TOO_LATE("too late", "already ended"),
        MISSED("missed", "missed");

        public final String shown;
        public final String inJson;

        Outcome(String shown, String inJson) {
            this.shown = shown;
            this.inJson = inJson;
        }
    }

    /// One chance to profit, as one detector has seen it.
    ///
    /// @param dueNanos when the detector would have reported the cycle on a perfect line. That is after the cycle's
    ///     beginning if the detector holds the cycle back while another cycle with the same wrong price lasts.
    public record Sighting(
            Address detector,
            MarketHistory.Window window,
            long dueNanos,
            Optional<Long> seenNanos,
            boolean isUnderWay) {
        public Optional<Long> delayNanos() {
            return seenNanos.map(seen -> seen - dueNanos);
        }

        public Outcome outcome() {
            return seenNanos
                    .map(seen -> seen < window.toNanos().orElse(Long.MAX_VALUE) ? Outcome.IN_TIME : Outcome.TOO_LATE)
                    .orElse(Outcome.MISSED);
        }
    }

    /// How far one detector has followed its market, and when it has found each cycle.
    private static final class View {
        final MarketHistory market;
        final Map<MarketHistory.Find, Long> finds = new LinkedHashMap<>();
        int row;

        /// Whether no prices have arrived since the detector started or lost its connection.
        boolean isCutOff = true;

        View(MarketHistory market) {
            this.market = market;
        }

        void followLine(TraceEvent event) {
            if (event.subject() instanceof Interrupted || event.kind() == TraceEvent.Kind.CRASH) {
                isCutOff = true;
            } else if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Prices) {
                isCutOff = false;
            }
        }
    }

    private final ListMultimap<Address, MarketHistory> markets = ArrayListMultimap.create();
    private final Map<Address, View> views = new LinkedHashMap<>();
    private final LongSummaryStatistics priceAgeNanos = new LongSummaryStatistics();

    private Sightings(SharedAggregates run) {
        for (Deployment.NodeGroup<ArbitrageConfig> group : run.groups(ArbitrageConfig.class)) {
            if (!group.config().isOnExchange()) {
                continue;
            }
            group.config().feed().ifPresent(exchange -> {
                MarketHistory market = new MarketHistory(group.config());
                markets.put(exchange, market);
                group.nodes().forEach(detector -> views.put(detector, new View(market)));
            });
        }
    }

    @Override
    public void on(TraceEvent event) {
        View view = views.get(event.node());
        if (view != null) {
            view.followLine(event);
        }
        if (event.subject() instanceof MarketMoved moved) {
            markets.get(event.node()).forEach(market -> market.add(moved.prices(), event.timeNanos()));
        } else if (view != null
                && event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof Prices prices
                && prices.row() != view.row) {
            view.row = prices.row();
            priceAgeNanos.accept(event.timeNanos() - view.market.nanosOf(view.row));
        } else if (view != null && event.subject() instanceof CycleFound found) {
            view.finds.putIfAbsent(new MarketHistory.Find(found.cycle(), view.row), event.timeNanos());
        }
    }

    public List<Sighting> all() {
        List<Sighting> all = new ArrayList<>();
        views.forEach((detector, view) -> {
            Map<MarketHistory.Window, Long> due = new LinkedHashMap<>();
            Map<MarketHistory.Window, Long> seen = new HashMap<>();
            for (MarketHistory.Find find : Iterables.concat(view.finds.keySet(), view.market.finds())) {
                MarketHistory.Window window = view.market.windowOf(find);
                due.merge(window, view.market.nanosOf(find.row()), Math::min);
                seen.computeIfAbsent(window, _ -> view.finds.get(find));
            }
            due.forEach((window, nanos) -> all.add(new Sighting(
                    detector,
                    window,
                    nanos,
                    Optional.ofNullable(seen.get(window)),
                    !view.isCutOff && nanos > view.market.nanosOf(view.row))));
        });
        all.sort(Comparator.comparingLong(each -> each.window().fromNanos()));
        return all;
    }

    public static LongSummaryStatistics delaysOf(List<Sighting> sightings) {
        return sightings.stream()
                .flatMap(each -> each.delayNanos().stream())
                .mapToLong(Long::longValue)
                .summaryStatistics();
    }

    /// The share of the cycles that were seen while they still paid.
    public Measurement recall() {
        List<Sighting> all = all();
        return PlantedTruth.ratio(
                all.stream().filter(each -> each.outcome() == Outcome.IN_TIME).count(), all.size());
    }

    /// How much later cycles were reported than on a perfect line.
    public Measurement delay() {
        return PlantedTruth.longest(delaysOf(all()));
    }

    /// Whether any cycle has paid on a simulated exchange.
    public boolean hasCycles() {
        return markets.values().stream().anyMatch(market -> !market.finds().isEmpty());
    }

    public LongSummaryStatistics priceAgeNanos() {
        return priceAgeNanos;
    }

    public int detectors() {
        return views.size();
    }
}
