package dsim.algorithms.arbitrage.report;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.MarketMoved;
import dsim.algorithms.arbitrage.history.MarketHistory;
import dsim.algorithms.arbitrage.history.PlantedTruth;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.check.Measurement;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how much later detectors saw the cycles of a simulated exchange, and which cycles had already ended by then. */
public final class Delays implements ReportObserver {

    public static final Aggregate<Delays> OF_RUN = new Aggregate<>(Delays::new);

    /** With more cycles, the short answer only counts them: the first few would not be typical. */
    private static final int SHOWN_MAX = 6;

    private enum Outcome {
        IN_TIME("in time", "in time"),
        TOO_LATE("too late", "already ended"),
        MISSED("missed", "missed");

        final String shown;
        final String inJson;

        Outcome(String shown, String inJson) {
            this.shown = shown;
            this.inJson = inJson;
        }
    }

    /**
     * One chance to profit, as one detector has seen it.
     *
     * @param dueNanos when the detector would have reported the cycle on a perfect line. That is after the cycle's beginning if the detector
     *     holds the cycle back while another cycle with the same wrong price lasts.
     */
    private record Sighting(
            Address detector,
            MarketHistory.Window window,
            long dueNanos,
            Optional<Long> seenNanos,
            boolean isUnderWay) {
        Optional<Long> delayNanos() {
            return seenNanos.map(seen -> seen - dueNanos);
        }

        Outcome outcome() {
            return seenNanos
                    .map(seen -> seen < window.toNanos().orElse(Long.MAX_VALUE) ? Outcome.IN_TIME : Outcome.TOO_LATE)
                    .orElse(Outcome.MISSED);
        }
    }

    /** How far one detector has followed its market, and when it has found each cycle. */
    private static final class View {
        final MarketHistory market;
        final Map<MarketHistory.Find, Long> finds = new LinkedHashMap<>();
        int row;

        /** Whether no prices have arrived since the detector started or lost its connection. */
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

    private Delays(SharedAggregates run) {
        for (Deployment.NodeGroup<ArbitrageConfig> group : run.groups(ArbitrageConfig.class)) {
            group.config().feed().filter(any -> group.config().isOnExchange()).ifPresent(exchange -> {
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

    private List<Sighting> sightings() {
        List<Sighting> all = new ArrayList<>();
        views.forEach((detector, view) -> {
            Map<MarketHistory.Window, Long> due = new LinkedHashMap<>();
            Map<MarketHistory.Window, Long> seen = new HashMap<>();
            for (MarketHistory.Find find : Iterables.concat(view.finds.keySet(), view.market.finds())) {
                MarketHistory.Window window = view.market.windowOf(find);
                due.merge(window, view.market.nanosOf(find.row()), Math::min);
                seen.computeIfAbsent(window, any -> view.finds.get(find));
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

    private static LongSummaryStatistics delaysOf(List<Sighting> sightings) {
        return sightings.stream()
                .flatMap(each -> each.delayNanos().stream())
                .mapToLong(Long::longValue)
                .summaryStatistics();
    }

    /** The share of the cycles that were seen while they still paid. */
    public Measurement recall() {
        List<Sighting> all = sightings();
        return PlantedTruth.ratio(
                all.stream().filter(each -> each.outcome() == Outcome.IN_TIME).count(), all.size());
    }

    /** How much later cycles were reported than on a perfect line. */
    public Measurement delay() {
        return PlantedTruth.longest(delaysOf(sightings()));
    }

    /** How late the prices of a simulated exchange arrived, such as {@code 150 ms}; empty if none has. */
    Optional<String> ofPrices() {
        return priceAgeNanos.getCount() == 0 ? Optional.empty() : Optional.of(range(priceAgeNanos));
    }

    /** Whether any cycle has paid on a simulated exchange. */
    public boolean hasCycles() {
        return markets.values().stream().anyMatch(market -> !market.finds().isEmpty());
    }

    @Override
    public ImmutableList<Section> sections() {
        List<Sighting> all = sightings();
        if (all.isEmpty()) {
            return ImmutableList.of();
        }
        LongSummaryStatistics delays = delaysOf(all);
        long unreceived = all.stream().filter(Sighting::isUnderWay).count();
        Answer answer = Answer.of(
                "Of " + Numbers.counted(all.size(), "chance") + " to profit, the "
                        + (views.size() == 1 ? "detector" : "detectors") + " saw " + count(all, Outcome.IN_TIME)
                        + " in time, " + count(all, Outcome.TOO_LATE) + " after the cycle had ended, and "
                        + count(all, Outcome.MISSED) + " not at all."
                        + (delays.getCount() == 0 ? "" : " The line delayed the reports by " + range(delays) + "."),
                unreceived == 0
                        ? ""
                        : "The run ended before the prices of " + Numbers.counted(unreceived, "missed chance")
                                + " had arrived. To wait for them, set a later end with --until.",
                all.size() > SHOWN_MAX ? "Add --details to see all cycles." : "");
        return ImmutableList.of(table(all), all.size() > SHOWN_MAX ? answer : answer.showing(table(all)));
    }

    private static String range(LongSummaryStatistics nanos) {
        return Stream.of(nanos.getMin(), nanos.getMax())
                .map(each -> Numbers.seconds(each / 1e9))
                .distinct()
                .collect(Collectors.joining(" to "));
    }

    private static String count(List<Sighting> all, Outcome outcome) {
        return Numbers.grouped(
                all.stream().filter(each -> each.outcome() == outcome).count());
    }

    private Table table(List<Sighting> sightings) {
        Table.Columns<Sighting> table =
                Table.of("sightings", "The cycles on the exchange, and when they were seen", sightings);
        if (views.size() > 1) {
            table.words("detector", "detector", each -> each.detector().host());
        }
        return table.words("cycle", "cycle", each -> each.window().route())
                .with(
                        Column.numbers("began", "began", "s"),
                        each -> new Value.Time(each.window().fromNanos()))
                .with(
                        Column.numbers("lasted", "lasted", "s"),
                        each -> each.window()
                                .toNanos()
                                .map(to -> new Value.Time(to - each.window().fromNanos())))
                .with(
                        Column.numbers("delay", "delay", "s"),
                        each -> each.delayNanos().map(Value.Time::new))
                .words("outcome", "", each -> each.outcome().inJson)
                .words("", "outcome", each -> each.outcome().shown)
                .build();
    }
}
