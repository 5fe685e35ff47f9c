package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.SubscriptionSent;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Planted;
import dsim.check.Measurement;
import dsim.document.Numbers;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;

/// Compares the reports of detectors with the opportunities that feeds planted. A detector has found an opportunity
/// when it reports a cycle with all the planted quotes. A cycle that continues at these quotes counts too, since it is
/// reported only once.
public final class PlantedTruth implements MessageSink {

    private record Opportunity(Set<Quote> quotes, long atNanos) {}

    /// The opportunities that one detector received and found.
    private static final class Account {
        private final Set<Opportunity> arrived = new LinkedHashSet<>();
        private final Set<Opportunity> found = new LinkedHashSet<>();
    }

    private final List<Opportunity> planted = new ArrayList<>();
    private final Map<Quote, Opportunity> byQuote = new LinkedHashMap<>();
    private final Map<Address, Account> accounts = new LinkedHashMap<>();
    private final LongSummaryStatistics delaysNanos = new LongSummaryStatistics();
    private long reports;
    private long plantedReports;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Quotes quotes) {
            onQuotes(event.node(), quotes);
        } else if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            onObservation(event);
        }
    }

    private void onQuotes(Address detector, Quotes quotes) {
        Set<Quote> arrived = new LinkedHashSet<>(quotes.quotes());
        for (Quote quote : quotes.quotes()) {
            Opportunity opportunity = byQuote.get(quote);
            if (opportunity != null && arrived.containsAll(opportunity.quotes)) {
                account(detector).arrived.add(opportunity);
            }
        }
    }

    private void onObservation(TraceEvent event) {
        if (event.subject() instanceof Planted plant) {
            Opportunity opportunity = new Opportunity(new LinkedHashSet<>(plant.quotes()), event.timeNanos());
            planted.add(opportunity);
            opportunity.quotes.forEach(quote -> byQuote.put(quote, opportunity));
        } else if (event.subject() instanceof SubscriptionSent) {
            account(event.node());
        } else if (event.subject() instanceof CycleFound found) {
            reports++;
            plantedReports += credit(event, found.cycle()) ? 1 : 0;
        } else if (event.subject() instanceof CycleRepriced repriced) {
            credit(event, repriced.cycle());
        }
    }

    private Account account(Address detector) {
        return accounts.computeIfAbsent(detector, _ -> new Account());
    }

    /// Credits the detector with the opportunities in a cycle. Returns whether the cycle contains a planted quote.
    private boolean credit(TraceEvent event, Cycle cycle) {
        if (byQuote.isEmpty()) {
            return false;
        }
        Set<Quote> used = new LinkedHashSet<>();
        cycle.steps().forEach(step -> used.add(step.quote()));
        boolean isPlanted = false;
        for (Quote quote : used) {
            Opportunity opportunity = byQuote.get(quote);
            isPlanted |= opportunity != null;
            if (opportunity != null
                    && used.containsAll(opportunity.quotes)
                    && account(event.node()).found.add(opportunity)) {
                delaysNanos.accept(event.timeNanos() - opportunity.atNanos);
            }
        }
        return isPlanted;
    }

    /// Planted opportunities, each counted once per detector.
    private long planted() {
        return (long) planted.size() * accounts.size();
    }

    private long arrived() {
        return accounts.values().stream().mapToLong(each -> each.arrived.size()).sum();
    }

    private long found() {
        return accounts.values().stream().mapToLong(each -> each.found.size()).sum();
    }

    /// Share of planted opportunities that were found.
    public Measurement recall() {
        return ratio(found(), planted());
    }

    /// Planted opportunities that were received but not found.
    public Measurement missed() {
        return Measurement.of(
                planted(),
                (double) (arrived() - found()),
                ImmutableMap.of(
                        "planted", (double) planted(),
                        "arrived", (double) arrived(),
                        "found", (double) found()));
    }

    /// Share of reported cycles that contain a planted quote; without samples if no feed reports planted quotes.
    public Measurement precision() {
        return ratio(plantedReports, planted() == 0 ? 0 : reports);
    }

    /// Time in seconds from planting an opportunity to its report; the value is the longest.
    public Measurement delay() {
        return longest(delaysNanos);
    }

    static Measurement longest(LongSummaryStatistics delaysNanos) {
        double mean = delaysNanos.getAverage() / 1e9;
        double max = Numbers.inSeconds(delaysNanos.getMax());
        return delaysNanos.getCount() == 0
                ? Measurement.NONE
                : Measurement.of(delaysNanos.getCount(), max, ImmutableMap.of("mean", mean, "max", max));
    }

    static Measurement ratio(long part, long whole) {
        return whole == 0 ? Measurement.NONE : Measurement.of(whole, (double) part / whole);
    }
}
