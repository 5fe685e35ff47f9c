package dsim.algorithms.arbitrage.exchange;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Param;
import dsim.algorithm.Sentences;
import dsim.algorithm.advice.Scripted;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.MarketMoved;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Follow;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.ListPairs;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.PairList;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Ping;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Pong;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// An exchange that plays a script of prices over TCP. As on Kraken, a new subscriber first gets the current prices.
/// The script's time goes on while the node is down.
public final class SimulatedExchange implements Actor<FeedMessage, SimulatedExchange.Timer> {

    static final Transport<FeedMessage> TRANSPORT =
            self -> new Anonymous(RecordTransport.stream(FeedMessage.class).codec(self));

    public record Config(
            @Param("rows of seconds,pair,bid,ask, perhaps with the sizes of bid and ask")
            PriceScript script) implements Scripted {
        @Override
        public Duration scriptLength() {
            return Duration.of(script.rows().getLast().micros(), ChronoUnit.MICROS);
        }
    }

    public enum Timer {
        NEXT_PRICE
    }

    /// Hides the sender's address, so that a subscription belongs to one connection.
    private record Anonymous(Codec<FeedMessage> records) implements Codec<FeedMessage> {
        @Override
        public void encode(FeedMessage message, ByteSink out) {
            records.encode(message, out);
        }

        @Override
        public Optional<Decoded<FeedMessage>> decode(ByteBuffer in) throws MalformedMessageException {
            return records.decode(in).map(decoded -> new Decoded<>(Optional.empty(), decoded.message()));
        }
    }

    private final ImmutableList<PriceScript.Row> rows;
    private final Context<FeedMessage, Timer> context;
    private final Instant origin;
    private final Map<Pair, Ticker> prices = new LinkedHashMap<>();
    private final Map<Address, ImmutableSet<Pair>> subscribers = new LinkedHashMap<>();
    private int played;

    private SimulatedExchange(Config config, Context<FeedMessage, Timer> context) {
        this.rows = config.script().rows();
        this.context = context;
        this.origin = context.restoredState().map(Instant.class::cast).orElseGet(context::now);
    }

    /// `run: currency-exchange`.
    public static Algorithm<?, ?, ?> algorithm() {
        return AlgorithmDefinition.<Config, FeedMessage, Timer>named(
                        "currency-exchange",
                        Config.class,
                        FeedMessage.class,
                        (group, context) -> new SimulatedExchange(group.config(), context))
                .summary("an exchange that plays recorded or invented bids and asks to arbitrage detectors")
                .example("nodes: {market: {run: currency-exchange, params: {script: '0,ETH/BTC,0.05,0.051'}},"
                        + " d: {run: arbitrage, params: {feed: market, exchange: kraken}}}")
                .transport(_ -> TRANSPORT)
                .narrator(new Sentences()) // the detectors tell of the prices
                .server()
                .build();
    }

    @Override
    public void onStart() {
        context.persist(origin);
        play();
    }

    @Override
    public void onMessage(Address from, FeedMessage message) {
        if (message instanceof Ping) {
            context.send(from, new Pong());
        } else if (message instanceof ListPairs) {
            context.send(
                    from,
                    new PairList(
                            rows.stream()
                                    .map(row -> row.ticker().pair())
                                    .distinct()
                                    .collect(ImmutableList.toImmutableList()),
                            ImmutableList.of(),
                            0));
        } else if (message instanceof Follow follow) {
            ImmutableSet<Pair> pairs = ImmutableSet.copyOf(follow.pairs());
            subscribers.put(from, pairs);
            send(from, pairs, prices.values());
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason reason) {
        subscribers.remove(peer);
        context.close(peer);
    }

    @Override
    public void onTimer(Timer timer) {
        play();
    }

    private void play() {
        long nowMicros = Duration.between(origin, context.now()).toNanos() / 1000;
        Map<Pair, Ticker> due = new LinkedHashMap<>();
        while (played < rows.size() && rows.get(played).micros() <= nowMicros) {
            Ticker ticker = rows.get(played++).ticker();
            due.put(ticker.pair(), ticker);
        }
        if (!due.isEmpty()) {
            prices.putAll(due);
            context.emit(new MarketMoved(new Prices(ImmutableList.copyOf(due.values()), played)));
            subscribers.forEach((subscriber, pairs) -> send(subscriber, pairs, due.values()));
        }
        if (played < rows.size()) {
            context.setTimer(Timer.NEXT_PRICE, Duration.of(rows.get(played).micros() - nowMicros, ChronoUnit.MICROS));
        }
    }

    private void send(Address subscriber, Set<Pair> pairs, Collection<Ticker> tickers) {
        ImmutableList<Ticker> wanted =
                tickers.stream().filter(each -> pairs.contains(each.pair())).collect(ImmutableList.toImmutableList());
        if (!wanted.isEmpty()) {
            context.send(subscriber, new Prices(wanted, played));
        }
    }
}
