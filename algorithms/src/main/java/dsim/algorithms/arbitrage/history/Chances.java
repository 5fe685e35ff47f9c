package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.MarketMoved;
import dsim.algorithms.arbitrage.exchange.PriceScript;
import dsim.algorithms.arbitrage.exchange.SimulatedExchange;
import dsim.algorithms.arbitrage.history.MarketHistory.Find;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Follow;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/// One detector's chances to profit on a simulated exchange, as far as they are known during the run. The picture needs
/// each outcome when it happens, whereas [Sightings] looks back at the end. So a cycle whose prices are still under way
/// when the run ends gets no outcome here.
public final class Chances {

    /// A cycle that paid for a while, and has ended.
    public record Ended(Cycle cycle, long fromNanos, long toNanos) {}

    private record Beginning(String route, long nanos) {}

    private final Address detector;
    private final Optional<Address> exchange;
    private final MarketHistory market;
    private final Iterable<SimulatedExchange.Config> exchanges;
    private final Map<String, Find> payingByRoute = new LinkedHashMap<>();
    private final Queue<Ended> ended = new ArrayDeque<>();
    private final Set<Beginning> seen = new HashSet<>();
    private int publishedRow;
    private int receivedRow;
    private boolean isSubscribed;

    public Chances(Address detector, ArbitrageConfig config, List<Record> otherConfigs) {
        this.detector = detector;
        this.exchange = config.feed();
        this.market = new MarketHistory(config);
        this.exchanges = Iterables.filter(otherConfigs, SimulatedExchange.Config.class);
    }

    /// Follows an event, and returns the unseen cycles whose prices can now no longer reach the detector.
    public ImmutableList<Ended> missedAfter(TraceEvent event) {
        if (event.subject() instanceof MarketMoved moved && exchange.equals(Optional.of(event.node()))) {
            onMove(moved.prices(), event.timeNanos());
        } else if (event.node().equals(detector)) {
            if (event.kind() == TraceEvent.Kind.CRASH || event.subject() instanceof Interrupted) {
                isSubscribed = false;
            } else if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof Follow) {
                isSubscribed = true;
            } else if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Prices prices) {
                receivedRow = prices.row();
            } else if (event.subject() instanceof CycleFound found) {
                windowOf(found.cycle())
                        .ifPresent(window -> seen.add(new Beginning(window.route(), window.fromNanos())));
            } else if (event.subject() instanceof QuotesReceived) {
                return missedUpTo(market.nanosOf(receivedRow));
            }
        }
        return isSubscribed ? ImmutableList.of() : missedUpTo(event.timeNanos());
    }

    private void onMove(Prices prices, long nanos) {
        int known = market.finds().size();
        market.add(prices, nanos);
        publishedRow = prices.row();
        for (Find find : List.copyOf(payingByRoute.values())) {
            if (hasEnded(find.cycle())) {
                payingByRoute.remove(find.cycle().route());
                ended.add(new Ended(find.cycle(), market.windowOf(find).fromNanos(), nanos));
            }
        }
        for (Find find : market.finds().subList(known, market.finds().size())) {
            payingByRoute.putIfAbsent(find.cycle().route(), find);
        }
    }

    private ImmutableList<Ended> missedUpTo(long nanos) {
        ImmutableList.Builder<Ended> missed = ImmutableList.builder();
        while (!ended.isEmpty() && ended.element().toNanos() <= nanos) {
            Ended next = ended.remove();
            if (!seen.remove(new Beginning(next.cycle().route(), next.fromNanos()))) {
                missed.add(next);
            }
        }
        return missed.build();
    }

    /// When a cycle that the detector has just found paid on the exchange. Empty if the exchange is not part of the
    /// run.
    public Optional<MarketHistory.Window> windowOf(Cycle cycle) {
        return publishedRow == 0 ? Optional.empty() : Optional.of(market.windowOf(new Find(cycle, receivedRow)));
    }

    /// Whether a script's next prices are due at this instant. They may still end a cycle that was found at the same
    /// instant.
    public boolean isMoveDue(long nanos) {
        return Iterables.any(exchanges, config -> {
            List<PriceScript.Row> rows = config.script().rows();
            if (publishedRow == 0 || publishedRow >= rows.size()) {
                return false;
            }
            long gapMicros =
                    rows.get(publishedRow).micros() - rows.get(publishedRow - 1).micros();
            return market.nanosOf(publishedRow) + 1000 * gapMicros == nanos;
        });
    }

    /// Whether the exchange's latest prices are known to make a cycle unprofitable.
    public boolean hasEnded(Cycle cycle) {
        return publishedRow > 0 && !market.pays(cycle, publishedRow);
    }
}
