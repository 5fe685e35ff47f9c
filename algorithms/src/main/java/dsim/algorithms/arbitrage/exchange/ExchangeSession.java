package dsim.algorithms.arbitrage.exchange;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.FellBehind;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.PairsChosen;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Follow;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Heartbeat;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.ListPairs;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.PairList;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Ping;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Pong;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Rejected;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Suspended;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Keeps a detector subscribed to an exchange. Every kind of [Outage] has the same remedy: close the connection,
/// withdraw all prices, wait, and connect again.
///
/// The session sends pings, because a quiet market looks like a dead connection. A pong also waits in line after all
/// earlier prices, so its delay shows how far the detector has fallen behind.
///
/// The session waits 1 to 30 s before it connects again, or longer if the exchange demands that. Before the first
/// price, a live run makes three attempts if the server reports an error or the connection is lost.
///
/// @param <T> the detector's type of timers
public final class ExchangeSession<T> {

    /// A connection follows at most this many pairs.
    static final int PAIRS_MAX = 20_000;

    /// Each tick sends at most one message. Binance allows five in a second, including pongs.
    private static final Duration TICK = Duration.ofSeconds(1);

    private static final Duration PING_EVERY = Duration.ofSeconds(2);
    private static final Duration LAG_MAX = Duration.ofSeconds(1);

    /// Additional time for a long list of pairs, and for a server that ignores pings. Binance itself pings every 20 s.
    private static final Duration GRACE = Duration.ofSeconds(20);

    private static final Duration BACK_OFF_MIN = Duration.ofSeconds(1);

    /// The back-off begins anew only after a connection has lasted this long. Kraken bans 150 attempts in ten minutes.
    static final Duration BACK_OFF_MAX = Duration.ofSeconds(30);

    /// The state that ends with a connection.
    private static final class Line {
        final Duration openedAt;
        final Set<Pair> subscribed = new HashSet<>();
        final Set<Pair> trading = new LinkedHashSet<>();
        final Deque<List<Pair>> requests = new ArrayDeque<>();
        Duration heardAt;
        Duration pingedAt;
        boolean awaitsPong;
        boolean answersPings;
        boolean awaitsList;

        Line(Duration now) {
            openedAt = now;
            heardAt = now;
            pingedAt = now;
        }
    }

    /// The timers that the detector lends to its session.
    public record Timers<T>(T connected, T tick) {}

    /// Receives the changes of prices.
    public interface Listener {
        void onPrices(List<Ticker> tickers);

        /// The prices of these pairs can no longer be trusted.
        void onLost(List<Pair> pairs);
    }

    private final ExchangeConfig config;
    private final Address server;
    private final Duration silenceAfter;
    private final HostContext<FeedMessage, T> context;
    private final Timers<T> timers;
    private final Listener listener;
    private Optional<Line> open = Optional.empty();
    private Duration backOff = BACK_OFF_MIN;

    public ExchangeSession(
            ExchangeConfig config,
            Address server,
            Duration silenceAfter,
            Context<FeedMessage, T> context,
            Timers<T> timers,
            Listener listener) {
        this.config = config;
        this.server = server;
        this.silenceAfter = silenceAfter;
        this.context = HostContext.of(context);
        this.timers = timers;
        this.listener = listener;
    }

    public void connect() {
        context.connect(server, timers.connected());
    }

    public void onConnected() {
        Line line = new Line(context.uptime());
        open = Optional.of(line);
        ping(line);
        if (config.listsPairs()) {
            line.awaitsList = true;
            context.send(server, new ListPairs());
        } else {
            follow(line, config.candidates());
            sendRequest(line);
        }
        context.setTimer(timers.tick(), TICK);
    }

    public void onMessage(ExchangeMessage message) {
        open.ifPresent(line -> line.heardAt = context.uptime());
        switch (message) {
            case Suspended suspended -> interrupt(new Outage.Maintenance(suspended.state()));
            case Rejected rejected when rejected.pair().isEmpty() -> interrupt(new Outage.Rejection(rejected.error()));
            case Rejected _, Heartbeat _ -> {} // they only show that the line is alive
            case Prices prices ->
                open.ifPresent(line -> listener.onPrices(prices.tickers().stream()
                        .filter(each -> line.trading.contains(each.pair()))
                        .toList()));
            case PairList list -> open.ifPresent(line -> onList(line, list));
            case Pong _ -> open.ifPresent(this::onPong);
            case ListPairs _, Follow _, Ping _ -> {} // only the exchange handles these
        }
    }

    private void onList(Line line, PairList list) {
        follow(line, list.trading().stream().filter(config.selection()).toList());
        listener.onLost(list.halted().stream().filter(line.trading::contains).toList());
        list.halted().forEach(line.trading::remove);
        if (line.awaitsList) {
            line.awaitsList = false;
            context.emit(new PairsChosen(
                    line.trading.size(),
                    config.missingIn(ImmutableSet.copyOf(Iterables.concat(list.trading(), list.halted())))));
            sendRequest(line);
        }
    }

    private void follow(Line line, List<Pair> pairs) {
        List<Pair> added = new ArrayList<>();
        for (Pair pair : pairs) {
            if (line.subscribed.size() < PAIRS_MAX && line.subscribed.add(pair)) {
                added.add(pair);
            }
        }
        pairs.stream().filter(line.subscribed::contains).forEach(line.trading::add);
        if (!added.isEmpty()) {
            line.requests.addAll(config.url().isPresent() ? config.codec().requests(added) : List.of(added));
        }
    }

    private void sendRequest(Line line) {
        if (!line.requests.isEmpty()) {
            context.send(server, new Follow(ImmutableList.copyOf(line.requests.remove())));
        }
    }

    private void ping(Line line) {
        line.pingedAt = context.uptime();
        line.awaitsPong = true;
        context.send(server, new Ping());
    }

    private void onPong(Line line) {
        reportLag(line);
        line.answersPings = true;
        line.awaitsPong = false;
    }

    private void reportLag(Line line) {
        Duration lag = line.heardAt.minus(line.pingedAt);
        if (line.answersPings && line.awaitsPong && lag.compareTo(LAG_MAX) > 0) {
            context.emit(new FellBehind(lag));
        }
    }

    /// Looks after an open connection, or ends the pause before the next connection.
    public void onTick() {
        open.ifPresentOrElse(this::lookAfter, this::connect);
    }

    private void lookAfter(Line line) {
        Duration patience = line.answersPings && !line.awaitsList ? silenceAfter : silenceAfter.plus(GRACE);
        if (line.awaitsPong && hasPassed(patience, Comparators.max(line.heardAt, line.pingedAt))) {
            interrupt(new Outage.Silence());
            return;
        }
        reportLag(line);
        if (!line.awaitsPong && hasPassed(PING_EVERY, line.pingedAt)) {
            ping(line);
        } else {
            sendRequest(line);
        }
        context.setTimer(timers.tick(), TICK);
    }

    private boolean hasPassed(Duration time, Duration since) {
        return context.uptime().minus(since).compareTo(time) >= 0;
    }

    public void onDisconnect(DisconnectReason reason) {
        interrupt(new Outage.Disconnection(reason, context.disconnectCause()));
    }

    private void interrupt(Outage cause) {
        Line line = open.orElseGet(() -> new Line(context.uptime()));
        open = Optional.empty();
        context.close(server);
        Duration pause =
                Comparators.max(hasPassed(BACK_OFF_MAX, line.openedAt) ? BACK_OFF_MIN : backOff, cause.pause());
        backOff = Comparators.min(pause.multipliedBy(2), BACK_OFF_MAX);
        context.emit(new Interrupted(cause, context.uptime().minus(line.heardAt), pause));
        listener.onLost(ImmutableList.copyOf(line.trading));
        context.setTimer(timers.tick(), pause);
    }
}
