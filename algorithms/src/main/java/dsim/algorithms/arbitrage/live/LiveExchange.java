package dsim.algorithms.arbitrage.live;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.LiveRequest;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.exchange.FirstContact;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.BestTriangle;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.report.NearestMiss;
import dsim.algorithms.arbitrage.report.Trades;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// Follows `live arbitrage` on an exchange: keeps the status line, and ends a run that gets no prices.
public final class LiveExchange implements AdvisingObserver {

    private static final long SECOND_NANOS = 1_000_000_000;

    private final ArbitrageConfig config;
    private final LiveDetector opportunities;
    private final FirstContact contact;
    private final NearestMiss nearestMiss;
    private Optional<Cycle> triangle = Optional.empty();
    private long triangleNanos;
    private long countedSinceNanos;
    private long updates;
    private double updatesPerSecond;

    public LiveExchange(LiveRequest<ArbitrageConfig, ?> request) {
        config = request.config();
        if (config.market().url().isEmpty()) {
            throw new IllegalArgumentException(
                    "--exchange needs a URL, such as ws://" + config.feed().orElseThrow() + "/PATH");
        }
        opportunities = new LiveDetector(request);
        contact = new FirstContact(config.market());
        nearestMiss = new NearestMiss(config.chargedFee());
    }

    @Override
    public Optional<String> note() {
        return Optional.of("dsim only reads public prices, and never trades."
                + (config.fee().isPresent()
                        ? ""
                        : " It assumes a new account's fee of " + config.chargedFee() + "; set yours with --fee."));
    }

    @Override
    public void on(TraceEvent event) {
        opportunities.on(event);
        contact.on(event);
        nearestMiss.on(event);
        long now = event.timeNanos();
        if (event.subject() instanceof Prices prices) {
            updates += prices.tickers().size();
        } else if (event.subject() instanceof BestTriangle best) {
            triangle = Optional.of(best.cycle());
            triangleNanos = now;
        } else if (event.subject() instanceof Interrupted || now - triangleNanos > 2 * SECOND_NANOS) {
            triangle = Optional.empty(); // a triangle that still exists is reported every second
        }
        if (now - countedSinceNanos >= SECOND_NANOS) {
            updatesPerSecond = (double) updates * SECOND_NANOS / (now - countedSinceNanos);
            updates = 0;
            countedSinceNanos = now;
        }
    }

    @Override
    public Optional<LiveObserver.WorkDone> progress() {
        return Optional.of(new LiveObserver.WorkDone(
                0,
                Numbers.grouped(updatesPerSecond, 0) + " updates/s, "
                        + triangle.map(cycle -> (cycle.profit() > 0 ? "best triangle " : "nearest miss ")
                                        + Trades.result(cycle) + ": " + cycle.route())
                                .orElse("no triangle")));
    }

    @Override
    public boolean isDone() {
        return contact.isDone();
    }

    @Override
    public Optional<String> failure() {
        return contact.failure();
    }

    @Override
    public Optional<String> doubt() {
        return opportunities.doubt();
    }

    @Override
    public ImmutableList<String> experiment() {
        return nearestMiss.isDueToFee() ? ImmutableList.of("--latency", "150ms", "--fee", "0%") : ImmutableList.of();
    }

    @Override
    public boolean isUsageError() {
        return contact.isMistake();
    }

    @Override
    public boolean isToldByReport(TraceEvent event) {
        return contact.isDone();
    }

    @Override
    public ImmutableList<Section> sections() {
        return opportunities.sections();
    }

    @Override
    public ImmutableList<FoundNumber> foundNumbers() {
        return opportunities.foundNumbers();
    }
}
