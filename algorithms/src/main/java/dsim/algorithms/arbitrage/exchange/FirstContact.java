package dsim.algorithms.arbitrage.exchange;

import dsim.actor.DisconnectCause;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.PairsChosen;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Ping;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Rejected;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.Optional;

/// Decides when a live run gives up on an exchange, and says why. Once a price has arrived, the run outlasts every
/// outage.
public final class FirstContact implements TraceSink {

    private static final int ATTEMPTS_MAX = 3;
    private static final long PRICE_WITHIN_NANOS = Duration.ofMinutes(1).toNanos();

    private final ExchangeConfig config;
    private Optional<String> mistake = Optional.empty();
    private Optional<Outage> outage = Optional.empty();
    private int attempts;
    private boolean isConnected;
    private boolean hasPrice;
    private boolean isDone;

    public FirstContact(ExchangeConfig config) {
        this.config = config;
    }

    @Override
    public void on(TraceEvent event) {
        if (hasPrice || isDone) {
            return;
        }
        Object subject = event.subject();
        if (subject instanceof Prices prices) {
            hasPrice = prices.tickers().stream().anyMatch(Ticker::hasPrice);
        } else if (subject instanceof Ping) {
            isConnected = true;
        } else if (subject instanceof Rejected rejected) {
            outage = Optional.of(new Outage.Rejection(rejected.error()));
        } else if (subject instanceof PairsChosen chosen) {
            outage = outage.filter(past -> !(past instanceof Outage.Disconnection)); // this connection works
            mistake = mistakeIn(chosen);
            isDone = mistake.isPresent();
        } else if (subject instanceof Interrupted interrupted) {
            outage = Optional.of(interrupted.cause());
            isDone = ++attempts == ATTEMPTS_MAX || !interrupted.cause().isTransient();
        } else {
            isDone = event.timeNanos() > PRICE_WITHIN_NANOS;
        }
    }

    private Optional<String> mistakeIn(PairsChosen chosen) {
        if (!chosen.unknown().isEmpty()) {
            return Optional.of(config.title() + " does not list " + Reception.names(chosen.unknown())
                    + ". Check the spelling"
                    + (config.pairs().isPresent() ? " and the order, or let --currencies choose the pairs" : ""));
        }
        return chosen.count() == 0
                ? Optional.of(config.title() + " trades none of these pairs now. Choose other --currencies")
                : Optional.empty();
    }

    public boolean isDone() {
        return isDone;
    }

    /// Whether the user has asked for something that the exchange does not trade.
    public boolean isMistake() {
        return mistake.isPresent();
    }

    /// Why the run has no result, without a full stop.
    public Optional<String> failure() {
        return hasPrice
                ? Optional.empty()
                : mistake.or(() -> Optional.of("no prices from " + config.title() + " at "
                        + config.url().orElseThrow() + ": " + cause()));
    }

    private String advice(Outage last) {
        return last instanceof Outage.Disconnection lost
                        && lost.isDueTo(DisconnectCause.Kind.NO_WEBSOCKET)
                        && last.pause().isZero()
                ? config.title() + "'s usual path is "
                        + config.exchange().orElseThrow().usualPath()
                : last.advice();
    }

    private String cause() {
        if (outage.isPresent()) {
            return outage.get().description() + ". " + advice(outage.get());
        } else if (!isConnected) {
            return "the run ended before the connection was open. dsim uses no proxy";
        }
        return config.listsPairs()
                ? "the connection was open, but no price arrived before the run ended"
                : "it is silent about unknown pairs, and about prices that do not change. Check the spelling, or run for longer";
    }
}
