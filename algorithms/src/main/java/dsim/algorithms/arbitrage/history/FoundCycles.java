package dsim.algorithms.arbitrage.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multiset;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The cycles that count for the answer and for the metric {@code arbitrage.opportunities}.
 *
 * <p>A detector searches after each datagram, and cannot know that the rest of a large table is still on its way. So it
 * may combine a part of the new table with prices that the same table has replaced. Such a <i>transient</i> gain never
 * existed, and is left out here.
 */
public final class FoundCycles implements MessageSink {

    public static final Aggregate<FoundCycles> OF_RUN = new Aggregate<>(FoundCycles::new);

    /**
     * A sequence of currencies, how often it has become profitable, and its cycle at the best prices.
     *
     * @param timesByRounding how often it has become profitable with a gain that rounding can explain
     */
    public record Route(
            long firstNanos,
            int times,
            int timesByRounding,
            long peakNanos,
            Cycle peak,
            double profit,
            boolean mayBeRounding) {
        /** A clear gain is better than any gain that rounding can explain. */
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

    private record Finding(Address detector, ImmutableList<Currency> currencies) {}

    /** The latest report of an open cycle, with its {@linkplain Cycle#route route} in words. */
    private record Report(String name, Gain gain, Route route) {}

    /** All reported routes, in the order of their first reports. */
    private final Set<String> reported = new LinkedHashSet<>();

    /** The latest report of each open cycle, which a later datagram may still show to be transient. */
    private final Map<Finding, Report> latest = new LinkedHashMap<>();

    private final Map<String, Route> settled = new HashMap<>();
    private final Multiset<Address> finds = HashMultiset.create();
    private final Map<Address, Quotes> lastDatagram = new HashMap<>();
    private boolean hasFullDatagram;
    private long expired;
    private long endedByPrice;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Quotes datagram) {
            lastDatagram.put(event.node(), datagram);
            // A feed leaves the last place empty rather than separate the two directions of a pair.
            hasFullDatagram |= datagram.quotes().size() >= Quotes.MOST - 1;
        } else if (event.kind() == TraceEvent.Kind.ACTION && event.subject() instanceof Quotes table) {
            lastDatagram.put(event.node(), table); // offline, each table arrives whole
        } else if (event.subject() instanceof CycleFound found) {
            report(event, found.cycle(), /* isNew= */ true);
        } else if (event.subject() instanceof CycleRepriced repriced) {
            report(event, repriced.cycle(), /* isNew= */ false);
        } else if (event.subject() instanceof CycleEnded ended) {
            Report last = latest.remove(new Finding(event.node(), ended.cycle().currencies()));
            boolean wasTransient = last != null && close(event.node(), last, !ended.isStale()) > 0;
            if (ended.isStale()) {
                expired++;
            } else if (!wasTransient) {
                endedByPrice++;
            }
        }
    }

    private void report(TraceEvent event, Cycle cycle, boolean isNew) {
        Finding finding = new Finding(event.node(), cycle.currencies());
        Report before = latest.remove(finding);
        if (before == null) {
            reported.add(cycle.route());
            open(finding, event.timeNanos(), cycle.route(), Gain.of(cycle), isNew ? 1 : 0);
        } else {
            int withdrawn = close(event.node(), before, !isNew); // it is new if a crash has ended it without a report
            open(finding, event.timeNanos(), before.name(), before.gain().requoted(cycle), isNew ? 1 : withdrawn);
        }
    }

    private void open(Finding finding, long nanos, String name, Gain gain, int times) {
        Quotes datagram = lastDatagram.get(finding.detector());
        boolean mayBeRounding = gain.mayBeRounding(() -> datagram == null ? List.of() : datagram.quotes());
        Route route =
                new Route(nanos, times, mayBeRounding ? times : 0, nanos, gain.cycle(), gain.profit(), mayBeRounding);
        latest.put(finding, new Report(name, gain, route));
        finds.add(finding.detector(), times);
    }

    /** Settles or withdraws the latest report of a cycle, and returns the number of withdrawn finds. */
    private int close(Address detector, Report report, boolean hasNewPrice) {
        Route route = report.route();
        if (hasNewPrice && hasFullDatagram && wasHalfArrived(route.peak(), detector)) {
            finds.remove(detector, route.times());
            return route.times();
        }
        settled.merge(report.name(), route, Route::and);
        return 0;
    }

    /**
     * Whether the last datagram shows that a price of the cycle was already outdated at the time of the cycle's newest
     * price.
     */
    private boolean wasHalfArrived(Cycle cycle, Address detector) {
        long newest = cycle.steps().stream()
                .mapToLong(step -> step.quote().micros())
                .max()
                .orElse(0);
        Quotes datagram = lastDatagram.get(detector);
        return datagram != null
                && datagram.quotes().stream()
                        .filter(quote -> quote.micros() <= newest)
                        .anyMatch(quote -> cycle.steps().stream().anyMatch(step -> replaces(quote, step.quote())));
    }

    private static boolean replaces(Quote quote, Quote old) {
        return quote.micros() > old.micros()
                && List.of(quote.base(), quote.in()).containsAll(List.of(old.base(), old.in()));
    }

    /** Whether a table may have arrived in parts. If not, no cycle is transient. */
    public boolean hasFullDatagram() {
        return hasFullDatagram;
    }

    /** The routes, with the largest clear gain first. */
    public List<Route> ranked() {
        Map<String, Route> all = new HashMap<>(settled);
        latest.forEach((finding, report) -> all.merge(report.name(), report.route(), Route::and));
        return reported.stream()
                .flatMap(route -> Optional.ofNullable(all.get(route)).stream())
                .sorted(Route.BEST_FIRST)
                .toList();
    }

    /** The number of routes whose gains were all transient. */
    public int transientRoutes() {
        return reported.size() - ranked().size();
    }

    /** How often a cycle has become profitable for a detector. */
    public int findsOf(Address detector) {
        return finds.count(detector);
    }

    /**
     * How often a cycle has become profitable, summed over all detectors. The parts say how many have ended, and why.
     */
    public Measurement count() {
        double found = finds.size();
        return Measurement.of(
                1, found, ImmutableMap.of("found", found, "stale", (double) expired, "past", (double) endedByPrice));
    }
}
