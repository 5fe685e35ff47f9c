package dsim.algorithms.pricefeed.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.net.InetAddresses;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithms.pricefeed.input.QuoteScript;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Subscribe;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Published;
import dsim.algorithms.pricefeed.protocol.FeedObservation.ScriptFinished;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Subscribed;
import dsim.algorithms.pricefeed.protocol.FeedObservation.SubscriptionExpired;
import dsim.algorithms.pricefeed.protocol.FeedObservation.SubscriptionRefused;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A price feed: publishes quotes to its subscribers by UDP until their subscriptions expire.
///
/// Source: the published feeds of the course laboratory on publish/subscribe. As there, requests are not acknowledged,
/// a new subscription triggers a publication, and quotes are not repeated. Departures: a malformed request does not
/// stop the feed; a renewal triggers nothing; the number of subscribers is limited to {@value #SUBSCRIBERS}; quotes go
/// only to the host that requests them, unless [FeedConfig#anyHost] is set, so that the feed cannot be used to flood
/// others; each planted opportunity is a definite cycle whose quotes are all in one publication, and late publications
/// contain none, so that there is a ground truth.
///
/// Timestamps follow the node's own clock. A script starts with the first request, and all subscribers share it. With
/// [FeedConfig#repeat], each subscriber gets the whole script for itself, and gets it again if it returns after a
/// pause.
///
/// If a detector runs in a process of its own and is restarted, it gets the prices again, even with
/// `repeat-after: never`.
public final class PriceFeedServer implements Actor<FeedMessage, PriceFeedServer.Timer> {

    static final int SUBSCRIBERS = 1000;

    /// A new detector in another process asks every 2 s until it gets quotes. By default, a running detector waits for
    /// 3 s.
    private static final long NEWCOMER_PAUSE_SECONDS = 2;

    public enum Timer {
        PUBLICATION
    }

    private final FeedConfig config;
    private final HostContext<FeedMessage, Timer> context;
    private final Fluctuation prices;
    private final Map<Address, Duration> subscribedUntil = new LinkedHashMap<>();

    /// The unfinished passes through the script, by the subscriber whose request began them.
    private final Map<Address, Playback> playbacks = new LinkedHashMap<>();

    /// When each subscriber has last asked for the script, or has been sent quotes.
    private final Map<Address, Duration> lastContact = new HashMap<>();

    private boolean hasPlayed;

    public PriceFeedServer(FeedConfig config, Context<FeedMessage, Timer> context) {
        this.config = config;
        this.context = HostContext.of(context);
        this.prices = new Fluctuation(config, context.random("prices"), context.random("plan"));
    }

    @Override
    public void onMessage(Address from, FeedMessage message) {
        if (message instanceof Subscribe subscribe) {
            onSubscribe(from, subscribe.at());
        }
    }

    private void onSubscribe(Address from, Address named) {
        Address subscriber = named.host().equals(Subscribe.SENDER) ? Address.of(from.host(), named.port()) : named;
        removeExpired();
        boolean isNew = !subscribedUntil.containsKey(subscriber);
        if (!config.anyHost() && !isSameHost(from, subscriber)) {
            context.emit(new SubscriptionRefused(
                    subscriber, "the request came from " + from.host() + "; any-host permits other hosts"));
        } else if (isNew && subscribedUntil.size() == SUBSCRIBERS) {
            context.emit(new SubscriptionRefused(subscriber, "there are " + SUBSCRIBERS + " subscribers already"));
        } else {
            subscribedUntil.put(subscriber, context.uptime().plus(config.lifetime()));
            context.emit(new Subscribed(subscriber, isNew));
            if (config.script().isPresent()) {
                play(config.script().get(), subscriber);
            } else if (isNew) {
                publish();
            }
        }
    }

    private void play(QuoteScript script, Address subscriber) {

        if (config.repeat() ? begins(subscriber) : !hasPlayed) {
            hasPlayed = true;
            playbacks.put(subscriber, new Playback(script, context.uptime(), micros(context.now())));
            publish();
        }
    }

    /// Notes a request, and says whether it begins a pass of the subscriber's own.
    private boolean begins(Address subscriber) {
        // While there is room, the feed remembers expired subscribers, so that they can resume their passes.
        if (lastContact.size() > SUBSCRIBERS) {
            lastContact.keySet().retainAll(subscribedUntil.keySet());
            playbacks.keySet().retainAll(subscribedUntil.keySet());
        }
        Duration before = lastContact.put(subscriber, context.uptime());
        return !playbacks.containsKey(subscriber)
                && (before == null || isRestart(context.uptime().minus(before)));
    }

    /// A running detector repeats its request after a short silence, and must not get the same quotes twice. But a
    /// detector in another process may be restarted at any time, which only the rhythm of its requests shows.
    private boolean isRestart(Duration pause) {
        return config.repeatAfter().filter(least -> pause.compareTo(least) > 0).isPresent()
                || (context.adaptsToOtherProcesses()
                        && Math.round(pause.toMillis() / 1000.0) == NEWCOMER_PAUSE_SECONDS);
    }

    /// All loopback addresses are the same host.
    private static boolean isSameHost(Address one, Address other) {
        return one.host().equals(other.host()) || (isLoopback(one) && isLoopback(other));
    }

    private static boolean isLoopback(Address address) {
        return InetAddresses.isInetAddress(address.host())
                && InetAddresses.forString(address.host()).isLoopbackAddress();
    }

    @Override
    public void onTimer(Timer timer) {
        publish();
    }

    private void publish() {
        removeExpired();
        if (config.script().isPresent()) {
            publishRows(config.script().get());
        } else if (!subscribedUntil.isEmpty()) {
            publishTick();
            context.setTimer(Timer.PUBLICATION, config.every());
        }
    }

    private void publishTick() {
        Fluctuation.Tick tick = prices.next(micros(context.now()));
        send(tick.quotes(), subscribedUntil.keySet(), tick.isLate());
        tick.planted().ifPresent(context::emit);
    }

    /// Publishes all rows that are due, and sets the timer for the next one.
    private void publishRows(QuoteScript script) {
        playbacks.forEach((subscriber, playback) -> {
            List<Quote> due = playback.advanceTo(context.uptime(), config.layout());
            if (!due.isEmpty()) {
                lastContact.put(subscriber, context.uptime());
                send(
                        due,
                        config.repeat()
                                ? Sets.intersection(ImmutableSet.of(subscriber), subscribedUntil.keySet())
                                : subscribedUntil.keySet(),
                        false);
            }
            if (playback.isFinished()) {
                context.emit(new ScriptFinished(script.rows().size()));
            }
        });
        playbacks.values().removeIf(Playback::isFinished);
        playbacks.values().stream()
                .map(Playback::nextDue)
                .min(Comparator.naturalOrder())
                .ifPresent(due -> context.setTimer(Timer.PUBLICATION, due.minus(context.uptime())));
    }

    private void send(List<Quote> quotes, Set<Address> subscribers, boolean isLate) {
        for (List<Quote> datagram : Datagrams.of(quotes)) {
            Quotes message = Quotes.of(ImmutableList.copyOf(datagram));
            subscribers.forEach(subscriber -> context.send(subscriber, message));
        }
        context.emit(new Published(quotes.size(), subscribers.size(), isLate));
    }

    private void removeExpired() {
        Duration now = context.uptime();
        List<Address> expired = subscribedUntil.entrySet().stream()
                .filter(each -> each.getValue().compareTo(now) <= 0)
                .map(Map.Entry::getKey)
                .toList();
        expired.forEach(subscriber -> {
            subscribedUntil.remove(subscriber);
            context.emit(new SubscriptionExpired(subscriber, config.lifetime()));
        });
    }

    /// A time in microseconds since 1970.
    private static long micros(Instant time) {
        return Math.max(0, ChronoUnit.MICROS.between(Instant.EPOCH, time));
    }
}
