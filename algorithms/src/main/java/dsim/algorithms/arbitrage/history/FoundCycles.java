package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.Gain;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.check.Measurement;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The cycles that count for the answer and for the metric `arbitrage.opportunities`.
///
/// A detector searches after each datagram, and cannot know that the rest of a large table is still on its way. So it
/// may combine a part of the new table with prices that the same table has replaced. Such a _transient_ gain never
/// existed, and is left out here.
public final class FoundCycles implements MessageSink {

    public static final Aggregate<FoundCycles> OF_RUN = new Aggregate<>(FoundCycles::new);

    /// A sequence of currencies, how often it has become profitable, and its cycle at the best prices.
    ///
    /// @param timesByRounding how often it has become profitable with a gain that rounding can explain
    public record Route(
            long firstNanos,
            int times,
            int timesByRounding,
            long peakNanos,
            Cycle peak,
            double profit,
            boolean mayBeRounding) {
        /// A clear gain is better than any gain that rounding can explain.
        private static final Comparator<Route> BEST_FIRST =
                Comparator.comparing(Route::mayBeRounding).thenComparingDouble(route -> -route.profit);

        private Route and(Route other) {
            Route best = BEST_FIRST.compare(other, this) < 0 ? other : this;
            return new Route(
                    Math.min(firstNanos, other.firstNanos),
                    times + other.times,
                    timesByRounding + other.timesByRounding,
                    best.peakNanos,
                    best.peak,
                    best.profit,
                    best.mayBeRounding);
        }
    }

    /// The merged reports of a route that can no longer be withdrawn. The route is null until there is such a report.
    private static final class Settled {
        @Nullable
        Route route;
    }

    /// The latest report of an open cycle, which a later datagram may still show to be transient.
    private record Report(Settled earlier, Gain gain, Route route) {}

    /// The open cycles of one detector, its last datagram, and the number of its finds.
    private static final class Detector {
        final Map<List<Currency>, Report> open = new LinkedHashMap<>();
        List<Quote> lastDatagram = List.of();
        int finds;
    }

    /// All reported routes by their [names][Cycle#route], in the order of their first reports.
    private final Map<String, Settled> reported = new LinkedHashMap<>();

    private final Map<Address, Detector> detectors = new LinkedHashMap<>();
    private boolean hasFullDatagram;
    private long expired;
    private long endedByPrice;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Quotes datagram) {
            detectorOf(event).lastDatagram = datagram.quotes();
            // A feed leaves the last place empty rather than separate the two directions of a pair.
            hasFullDatagram |= datagram.quotes().size() >= Quotes.MOST - 1;
        } else if (event.kind() == TraceEvent.Kind.ACTION && event.subject() instanceof Quotes table) {
            detectorOf(event).lastDatagram = table.quotes(); // offline, each table arrives whole
        } else if (event.subject() instanceof CycleFound found) {
            report(event, found.cycle(), /* isNew= */ true);
        } else if (event.subject() instanceof CycleRepriced repriced) {
            report(event, repriced.cycle(), /* isNew= */ false);
        } else if (event.subject() instanceof CycleEnded ended) {
            Detector detector = detectorOf(event);
            Report last = detector.open.remove(ended.cycle().currencies());
            boolean wasTransient = last != null && close(detector, last, !ended.isStale()) > 0;
            if (ended.isStale()) {
                expired++;
            } else if (!wasTransient) {
                endedByPrice++;
            }
        }
    }

    private Detector detectorOf(TraceEvent event) {
        return detectors.computeIfAbsent(event.node(), _ -> new Detector());
    }

    private void report(TraceEvent event, Cycle cycle, boolean isNew) {
        Detector detector = detectorOf(event);
        long nanos = event.timeNanos();
        detector.open.compute(cycle.currencies(), (_, before) -> {
            if (before == null) {
                Settled earlier = reported.computeIfAbsent(cycle.route(), _ -> new Settled());
                return open(detector, nanos, earlier, Gain.of(cycle), isNew ? 1 : 0);
            }
            int withdrawn = close(detector, before, !isNew); // it is new if a crash has ended it without a report
            return open(detector, nanos, before.earlier(), before.gain().requoted(cycle), isNew ? 1 : withdrawn);
        });
    }

    private static Report open(Detector detector, long nanos, Settled earlier, Gain gain, int times) {
        boolean mayBeRounding = gain.mayBeRounding(() -> detector.lastDatagram);
        Route route =
                new Route(nanos, times, mayBeRounding ? times : 0, nanos, gain.cycle(), gain.profit(), mayBeRounding);
        detector.finds += times;
        return new Report(earlier, gain, route);
    }

    /// Settles or withdraws the latest report of a cycle, and returns the number of withdrawn finds.
    private int close(Detector detector, Report report, boolean hasNewPrice) {
        Route route = report.route();
        if (hasNewPrice && hasFullDatagram && wasHalfArrived(route.peak(), detector.lastDatagram)) {
            detector.finds -= route.times();
            return route.times();
        }
        Settled earlier = report.earlier();
        earlier.route = earlier.route == null ? route : earlier.route.and(route);
        return 0;
    }

    /// Whether the last datagram shows that a price of the cycle was already outdated at the time of the cycle's newest
    /// price.
    private static boolean wasHalfArrived(Cycle cycle, List<Quote> datagram) {
        long newest = cycle.steps().stream()
                .mapToLong(step -> step.quote().micros())
                .max()
                .orElse(0);
        return datagram.stream()
                .filter(quote -> quote.micros() <= newest)
                .anyMatch(quote -> cycle.steps().stream().anyMatch(step -> replaces(quote, step.quote())));
    }

    private static boolean replaces(Quote quote, Quote old) {
        return quote.micros() > old.micros()
                && List.of(quote.base(), quote.in()).containsAll(List.of(old.base(), old.in()));
    }

    /// Whether a table may have arrived in parts. If not, no cycle is transient.
    public boolean hasFullDatagram() {
        return hasFullDatagram;
    }

    /// The routes, with the largest clear gain first.
    public List<Route> ranked() {
        Map<Settled, @Nullable Route> all = new LinkedHashMap<>();
        reported.values().forEach(each -> all.put(each, each.route));
        detectors.values().stream()
                .flatMap(detector -> detector.open.values().stream())
                .sorted(Comparator.comparingLong(report -> report.route().peakNanos()))
                .forEach(report -> all.merge(report.earlier(), report.route(), Route::and));
        return all.values().stream()
                .filter(Objects::nonNull)
                .sorted(Route.BEST_FIRST)
                .toList();
    }

    /// The number of routes whose gains were all transient.
    public int transientRoutes() {
        return reported.size() - ranked().size();
    }

    /// How often a cycle has become profitable for a detector.
    public int findsOf(Address detector) {
        Detector known = detectors.get(detector);
        return known == null ? 0 : known.finds;
    }

    /// How often a cycle has become profitable, summed over all detectors. The parts say how many have ended, and why.
    public Measurement count() {
        double found = detectors.values().stream()
                .mapToLong(detector -> detector.finds)
                .sum();
        return Measurement.of(
                1, found, ImmutableMap.of("found", found, "stale", (double) expired, "past", (double) endedByPrice));
    }
}
