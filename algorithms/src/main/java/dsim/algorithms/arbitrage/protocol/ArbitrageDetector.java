package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithms.arbitrage.exchange.ExchangeSession;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.BestTriangle;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedAhead;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedResumed;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedSilent;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.LimitReached;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.LongCyclesGivenUp;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.Reason;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.SubscriptionSent;
import dsim.algorithms.arbitrage.protocol.QuoteBoard.Change;
import dsim.algorithms.arbitrage.protocol.QuoteBoard.Outcome;
import dsim.algorithms.arbitrage.protocol.QuoteBoard.Update;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Subscribe;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// Subscribes to a price feed and reports each arbitrage opportunity once: when it is found, in trading direction, and
/// when it ends.
///
/// Source: the course laboratory on publish/subscribe, and R. Sedgewick, K. Wayne, _Algorithms_, 4th edition, 2011,
/// section 4.4 (arbitrage as a negative cycle, edges having minus the logarithm of the rate). Departure: cycles are
/// found in the whole table, not only those reachable from one currency; [QuoteBoard] selects the cycles to report.
///
/// The age of a quote counts from its timestamp or its arrival, whichever is earlier. A quote is in effect until it
/// exceeds [QuoteRules#maxAge] or a newer one of the same pair arrives. The subscription is renewed periodically. After
/// a silence the detector subscribes again and accepts any timestamps, since the feed may have restarted.
///
/// On an exchange, an [ExchangeSession] keeps up the subscription, and a price stands until it is replaced or
/// withdrawn.
///
/// Known limits: a clock that is fast drops valid quotes. With a clock that is slow, the time for which a quote was on
/// its way does not count towards its age. Quotes are not authenticated.
public final class ArbitrageDetector implements Actor<FeedMessage, ArbitrageDetector.Timer> {

    public enum Timer {
        RENEWAL,
        /// The feed has been silent for too long.
        SILENCE_TIMEOUT,
        /// The oldest quote expires.
        QUOTE_EXPIRY,
        /// The connection to an exchange is open.
        CONNECTED,
        /// The session with an exchange looks after its connection.
        TICK,
        /// A feed in another process has sent nothing yet. It may have started late, or may take this detector for its
        /// predecessor.
        ASK_AGAIN
    }

    private static final long HOUR_MICROS = 3_600_000_000L;
    private static final Duration ASK_AGAIN_AFTER = Duration.ofSeconds(2);

    private final ArbitrageConfig config;
    private final HostContext<FeedMessage, Timer> context;
    private final QuoteBoard board;
    private final Optional<ExchangeSession<Timer>> session;
    private final Map<ImmutableList<Currency>, Duration> foundAt = new LinkedHashMap<>();
    private Duration heardAt = Duration.ZERO;
    private Duration silenceAfter;
    private boolean isSilent;
    private boolean hasHeardFeed;
    private long triangleSecond;
    private long feedMicros = Long.MIN_VALUE;
    private Duration feedMicrosAt = Duration.ZERO;

    public ArbitrageDetector(ArbitrageConfig config, Context<FeedMessage, Timer> context) {
        this.config = config;
        this.context = HostContext.of(context);
        this.board = new QuoteBoard(config);
        Optional<Address> exchange = config.isOnExchange() ? config.source() : Optional.empty();
        this.session = exchange.map(server -> new ExchangeSession<>(
                config.market(),
                server,
                config.silenceAfter(),
                context,
                new ExchangeSession.Timers<>(Timer.CONNECTED, Timer.TICK),
                new Tickers()));
        this.silenceAfter = config.silenceAfter();
    }

    @Override
    public void onStart() {
        heardAt = context.uptime();
        if (session.isPresent()) {
            context.emit(new SubscriptionSent(config.source().orElseThrow(), Reason.FIRST));
            session.get().connect();
        } else {
            subscribe(Reason.FIRST);
            if (context.adaptsToOtherProcesses() && config.feed().isPresent()) {
                context.setTimer(Timer.ASK_AGAIN, ASK_AGAIN_AFTER);
            }
        }
    }

    private void askAgain() {
        if (!hasHeardFeed) {
            context.send(config.feed().orElseThrow(), new Subscribe(context.self()));
            context.setTimer(Timer.ASK_AGAIN, ASK_AGAIN_AFTER);
        }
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
        } else if (message instanceof ExchangeMessage ofExchange) {
            session.ifPresent(it -> it.onMessage(ofExchange));
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason reason) {
        session.ifPresent(it -> it.onDisconnect(reason));
    }

    /// Searches after each change of an exchange's prices.
    private final class Tickers implements ExchangeSession.Listener {
        private final ExchangeBook book = new ExchangeBook(board);

        @Override
        public void onPrices(List<Ticker> tickers) {
            long now = Math.max(0, nowMicros());
            int entered = 0;
            for (Ticker ticker : tickers) {
                entered += book.put(ticker, now) ? 1 : 0;
            }
            context.emit(new QuotesReceived(entered, 0, 0, 0, tickers.size() - entered));
            search(board::update);
        }

        @Override
        public void onLost(List<Pair> pairs) {
            pairs.forEach(pair -> book.put(Ticker.withdrawn(pair), Math.max(0, nowMicros())));
            search(board::update);
        }
    }

    private void onQuotes(Quotes message) {
        hasHeardFeed = true;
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

    /// Notes a feed whose clock is more than `limit` ahead, as stored recordings do. Uses the median timestamp, because
    /// a single wrong timestamp says nothing about the feed's clock.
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
            case ASK_AGAIN -> askAgain();
            case QUOTE_EXPIRY -> update(nowMicros());
            case CONNECTED -> session.orElseThrow().onConnected();
            case TICK -> {
                session.orElseThrow().onTick();
                reportBestTriangle();
            }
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

    private void search(Supplier<ImmutableList<Update>> changes) {
        boolean wasReached = board.isLimitReached();
        boolean hadGivenUp = board.hasGivenUp();
        boolean hadWork = board.firstWork().isPresent();
        ImmutableList<Update> updates = changes.get();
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
        if (config.hasFee()) {
            reportBestTriangle();
        }
    }

    private void reportBestTriangle() {
        long second = context.uptime().toSeconds();
        if (second != triangleSecond) {
            triangleSecond = second;
            board.triangles().reset();
        }
        board.triangles().better().map(BestTriangle::new).ifPresent(context::emit);
    }

    private void update(long now) {
        search(() -> board.update(now));
        board.nextExpiry()
                .ifPresentOrElse(
                        last -> context.setTimer(Timer.QUOTE_EXPIRY, justAfter(last, now)),
                        () -> context.cancelTimer(Timer.QUOTE_EXPIRY));
    }

    /// Returns the delay from `now` until just after `last`, both in microseconds. The delay is at least a microsecond,
    /// so that a jumping clock causes no busy loop, and at most an hour, for timestamps in the far future.
    private static Duration justAfter(long last, long now) {
        return Duration.of(Math.clamp(last - now, 1, HOUR_MICROS), ChronoUnit.MICROS)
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

    /// The time in microseconds, rounded up, by the clock that determines the age of quotes.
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
