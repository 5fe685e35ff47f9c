package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Deployment.NodeGroup;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Notices a cycle that paid only because a detector assumed an inverse price while the real price was still on its way. */
public final class FalseCycles implements TraceSink {

    /** The open cycles of each detector that assumes inverse prices only until they are quoted. */
    private final Map<Address, Map<List<Currency>, Cycle>> open = new HashMap<>();

    private Optional<Cycle> first = Optional.empty();

    public FalseCycles(List<NodeGroup<ArbitrageConfig>> groups) {
        groups.stream()
                .filter(group -> group.config().rules().inverse() == QuoteRules.Inverse.UNLESS_QUOTED)
                .flatMap(group -> group.nodes().stream())
                .forEach(detector -> open.put(detector, new LinkedHashMap<>()));
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of(TraceEvent.Kind.DELIVER, TraceEvent.Kind.OBSERVATION, TraceEvent.Kind.CRASH);
    }

    @Override
    public void on(TraceEvent event) {
        Map<List<Currency>, Cycle> cycles = open.get(event.node());
        if (cycles == null || first.isPresent()) {
            return;
        }
        if (event.subject() instanceof CycleFound found) {
            cycles.put(found.cycle().currencies(), found.cycle());
        } else if (event.subject() instanceof CycleRepriced repriced) {
            cycles.put(repriced.cycle().currencies(), repriced.cycle());
        } else if (event.subject() instanceof CycleEnded ended) {
            cycles.remove(ended.cycle().currencies());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            cycles.clear();
        } else if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Quotes datagram) {
            first = cycles.values().stream()
                    .filter(cycle -> isRefuted(cycle, datagram))
                    .findFirst();
        }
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

    /** The first cycle that has turned out to be false. */
    public Optional<Cycle> first() {
        return first;
    }
}
