package dsim.algorithms.arbitrage;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.ArbitrageObservation.FeedAhead;
import dsim.algorithms.arbitrage.ArbitrageObservation.FeedResumed;
import dsim.algorithms.arbitrage.ArbitrageObservation.FeedSilent;
import dsim.algorithms.arbitrage.ArbitrageObservation.LimitReached;
import dsim.algorithms.arbitrage.ArbitrageObservation.LongCyclesGivenUp;
import dsim.algorithms.arbitrage.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.ArbitrageObservation.Reason;
import dsim.algorithms.arbitrage.ArbitrageObservation.SubscriptionSent;
import dsim.algorithms.arbitrage.QuoteBoard.Change;
import dsim.algorithms.arbitrage.QuoteBoard.Outcome;
import dsim.algorithms.arbitrage.QuoteBoard.Update;
import dsim.algorithms.pricefeed.Currency;
import dsim.algorithms.pricefeed.FeedMessage;
import dsim.algorithms.pricefeed.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.FeedMessage.Subscribe;
import dsim.algorithms.pricefeed.Quote;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Subscribes to a price feed and reports each arbitrage opportunity once: when it is found, in trading direction, and when it
 * ends.
 *
 * <p>Source: the course laboratory on publish/subscribe, and R. Sedgewick, K. Wayne, <i>Algorithms</i>, 4th edition, 2011,
 * section 4.4 (arbitrage as a negative cycle, edges having minus the logarithm of the rate). Departure: cycles are found in the
 * whole table, not only those reachable from one currency; {@link QuoteBoard} selects the cycles to report.
 *
 * <p>A quote is in effect until it exceeds {@link QuoteRules#maxAge} or a newer one of the same pair arrives. The subscription
 * is renewed periodically. After a silence the detector subscribes again and accepts any timestamps, since the feed may have
 * restarted.
 *
 * <p>Known limits: ages depend on the clock. A clock that is fast drops valid quotes, one that is slow keeps expired ones.
 * Quotes are not authenticated.
 */
public final class ArbitrageDetector implements Actor<FeedMessage, ArbitrageDetector.Timer> {

    public enum Timer {
        RENEWAL,
        /** The feed has been silent for too long. */
        SILENCE_TIMEOUT,
        /** The oldest quote expires. */
        QUOTE_EXPIRY
    }

    private static final long HOUR_MICROS = 3_600_000_000L;

    private final ArbitrageConfig config;
    private final Context<FeedMessage, Timer> context;
    private final QuoteBoard board;
    private final Map<ImmutableList<Currency>, Duration> foundAt = new LinkedHashMap<>();
    private Duration heardAt = Duration.ZERO;
    private Duration silenceAfter;
    private boolean isSilent;
    private long feedMicros = Long.MIN_VALUE;
    private Duration feedMicrosAt = Duration.ZERO;

    public ArbitrageDetector(ArbitrageConfig config, Context<FeedMessage, Timer> context) {
        this.config = config;
        this.context = context;
        this.board = new QuoteBoard(config.rules(), config.search(), config.beyondRounding());
        this.silenceAfter = config.silenceAfter();
    }

    @Override
    public void onStart() {
        heardAt = context.uptime();
        subscribe(Reason.FIRST);
    }

    private void subscribe(Reason why) {
        config.feed().ifPresent(feed -> {
            Address self = context.self();
            context.send(feed, new Subscribe(self));
            context.emit(new SubscriptionSent(feed, why));
            context.setTimer(Timer.RENEWAL, config.renew());
            if (why != Reason.RENEWAL) {
                context.setTimer(Timer.SILENCE_TIMEOUT, silenceAfter);
            }
        });
    }

    @Override
    public void onMessage(Address from, FeedMessage message) {
        if (message instanceof Quotes quotes) {
            onQuotes(quotes);
        }
    }

    private void onQuotes(Quotes message) {
        if (isSilent) {
            isSilent = false;
            board.forgetOrder();
            feedMicros = Long.MIN_VALUE;
            context.emit(new FeedResumed(context.uptime().minus(heardAt)));
        }
        heardAt = context.uptime();
        if (config.feed().isPresent()) {
            context.setTimer(Timer.SILENCE_TIMEOUT, silenceAfter);
        }

        followFeed(message);
        long now = nowMicros();
        Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
        for (Quote quote : message.quotes()) {
            outcomes.merge(board.put(quote, now), 1, Integer::sum);
        }
        context.emit(new QuotesReceived(
                outcomes.getOrDefault(Outcome.IN_FORCE, 0),
                outcomes.getOrDefault(Outcome.STALE, 0),
                outcomes.getOrDefault(Outcome.OUT_OF_ORDER, 0),
                message.malformed(),
                outcomes.getOrDefault(Outcome.TOO_MANY_CURRENCIES, 0)));
        config.warnAhead().ifPresent(limit -> compareClocks(message, now, limit));
        update(now);
    }

    /** Judges by the median timestamp, because a single wrong timestamp says nothing about the feed's clock. */
    private void compareClocks(Quotes message, long now, Duration limit) {
        List<Long> stamps =
                message.quotes().stream().map(Quote::micros).sorted().toList();
        if (!stamps.isEmpty()) {
            Duration ahead = Duration.of(stamps.get((stamps.size() - 1) / 2) - now, ChronoUnit.MICROS);
            if (ahead.compareTo(limit) > 0) {
                context.emit(new FeedAhead(ahead.toMillis()));
            }
        }
    }

    private void followFeed(Quotes message) {
        for (Quote quote : message.quotes()) {
            if (quote.micros() > feedMicros) {
                feedMicros = quote.micros();
                feedMicrosAt = context.uptime();
            }
        }
    }

    @Override
    public void onTimer(Timer wait) {
        switch (wait) {
            case RENEWAL -> subscribe(Reason.RENEWAL);
            case SILENCE_TIMEOUT -> onSilence();
            case QUOTE_EXPIRY -> update(nowMicros());
        }
    }

    private void onSilence() {
        isSilent = true;
        context.emit(new FeedSilent(context.uptime().minus(heardAt)));
        if (config.backOff() && silenceAfter.compareTo(config.renew()) < 0) {
            silenceAfter = Comparators.min(silenceAfter.multipliedBy(2), config.renew());
        }
        subscribe(Reason.SILENCE);
    }

    private void update(long now) {
        boolean wasReached = board.isLimitReached();
        boolean hadGivenUp = board.hasGivenUp();
        boolean hadWork = board.firstWork().isPresent();
        ImmutableList<Update> updates = board.update(now);
        if (!hadWork) {
            board.firstWork().ifPresent(context::emit);
        }
        for (Update update : updates) {
            report(update.change(), update.cycle());
        }
        if (board.isLimitReached() && !wasReached) {
            context.emit(new LimitReached(QuoteBoard.CYCLES_MAX));
        }
        if (board.hasGivenUp() && !hadGivenUp) {
            context.emit(new LongCyclesGivenUp());
        }
        board.nextExpiry()
                .ifPresentOrElse(
                        last -> context.setTimer(Timer.QUOTE_EXPIRY, justAfter(last, now)),
                        () -> context.cancelTimer(Timer.QUOTE_EXPIRY));
    }

    /**
     * The time until a quote has expired: at least a microsecond, so that a clock that jumps back and forth does not cause a
     * busy loop, and at most an hour, for timestamps in the far future.
     */
    private static Duration justAfter(long last, long now) {
        return Duration.of(Math.min(Math.max(1, last - now), HOUR_MICROS), ChronoUnit.MICROS)
                .plusNanos(1);
    }

    private void report(Change change, Cycle cycle) {
        switch (change) {
            case FOUND -> {
                foundAt.put(cycle.currencies(), context.uptime());
                context.emit(new CycleFound(cycle));
            }
            case REPRICED -> context.emit(new CycleRepriced(cycle));
            case UNPROFITABLE, EXPIRED -> {
                Duration found = Objects.requireNonNull(foundAt.remove(cycle.currencies()));
                context.emit(new CycleEnded(cycle, context.uptime().minus(found), change == Change.EXPIRED));
            }
        }
    }

    /** The time in microseconds, rounded up, by the clock that determines the age of quotes. */
    private long nowMicros() {
        if (config.clock() == ArbitrageConfig.Clock.FEED && feedMicros != Long.MIN_VALUE) {
            return feedMicros + roundedUp(context.uptime().minus(feedMicrosAt));
        }
        return roundedUp(Duration.between(Instant.EPOCH, context.now()));
    }

    private static long roundedUp(Duration time) {
        return Math.addExact(Math.multiplyExact(time.getSeconds(), 1_000_000L), (time.getNano() + 999L) / 1000);
    }
}
