package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.QuoteRules;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Follows the cycles that detectors report, from their find to their end.
public final class OpenCycles implements TraceSink {

    public static final Aggregate<OpenCycles> OF_RUN = new Aggregate<>(OpenCycles::new);

    /// The open cycles of each detector that has any.
    private final Map<Address, Map<List<Currency>, Cycle>> open = new LinkedHashMap<>();

    /// The detectors that assume inverse prices only until they are quoted.
    private final Set<Address> assuming = new HashSet<>();

    private Optional<Cycle> firstFalse = Optional.empty();

    private OpenCycles(SharedAggregates run) {
        run.groups(ArbitrageConfig.class).stream()
                .filter(group -> group.config().rules().inverse() == QuoteRules.Inverse.UNLESS_QUOTED)
                .forEach(group -> assuming.addAll(group.nodes()));
    }

    /// Includes starts, so that the checks are evaluated from the beginning of a run.
    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of(
                TraceEvent.Kind.START, TraceEvent.Kind.DELIVER, TraceEvent.Kind.OBSERVATION, TraceEvent.Kind.CRASH);
    }

    @Override
    public void on(TraceEvent event) {
        Address detector = event.node();
        if (event.subject() instanceof CycleFound found) {
            cyclesOf(detector).put(found.cycle().currencies(), found.cycle());
        } else if (event.subject() instanceof CycleRepriced repriced) {
            cyclesOf(detector).put(repriced.cycle().currencies(), repriced.cycle());
        } else if (event.subject() instanceof CycleEnded ended) {
            cyclesOf(detector).remove(ended.cycle().currencies());
            open.values().removeIf(Map::isEmpty);
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            open.remove(detector);
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof Quotes datagram
                && firstFalse.isEmpty()
                && assuming.contains(detector)) {
            firstFalse = open.getOrDefault(detector, ImmutableMap.of()).values().stream()
                    .filter(cycle -> isRefuted(cycle, datagram))
                    .findFirst();
        }
    }

    private Map<List<Currency>, Cycle> cyclesOf(Address detector) {
        return open.computeIfAbsent(detector, _ -> new LinkedHashMap<>());
    }

    private static boolean isRefuted(Cycle cycle, Quotes datagram) {
        ImmutableList<Step> quoted = cycle.steps().stream()
                .map(step -> step.isInverse() ? asQuoted(step, datagram) : step)
                .collect(ImmutableList.toImmutableList());
        return !quoted.equals(cycle.steps()) && new Cycle(quoted).profit() <= 0;
    }

    private static Step asQuoted(Step assumed, Quotes datagram) {
        for (Quote quote : datagram.quotes()) {
            if (quote.formsSpreadWith(assumed.quote())) {
                return new Step(quote, false, assumed.fee());
            }
        }
        return assumed;
    }

    /// The first cycle that paid only because a detector assumed an inverse price while the real price was still on its
    /// way.
    public Optional<Cycle> firstFalse() {
        return firstFalse;
    }

    /// The detectors that know a profitable cycle now.
    Set<Address> detectors() {
        return open.keySet();
    }
}
