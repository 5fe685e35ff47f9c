package dsim.algorithms.arbitrage.exchange;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.codec.Codec;
import dsim.codec.Transport;
import dsim.codec.WebSocket;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The parameters that let a detector listen to an exchange. Without a URL, the exchange is a [SimulatedExchange].
public record ExchangeConfig(
        @Param(value = "exchange whose protocol and fee apply", absent = "none")
        Optional<Exchange> exchange,

        @Param(value = "WebSocket of a real exchange", absent = "none") @SetByDsim
        Optional<WebSocket> url,

        @Param(
                value = "follows an exchange's pairs among these currencies, or 'all'",
                absent = "usual",
                label = "BTC,ETH,...")
        Optional<ImmutableList<String>> currencies,

        @Param(value = "follows these pairs of an exchange", absent = "usual", label = "ETH/BTC,...")
        Optional<ImmutableList<Pair>> pairs) {

    public static final ExchangeConfig NONE =
            new ExchangeConfig(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /// The size of the largest message. Kraken's list of pairs had 233 kB in 2024.
    private static final int MESSAGE_MEBIBYTES = 8;

    private static final ImmutableList<String> ALL = ImmutableList.of("all");

    private record Wire(Exchange exchange, WebSocket webSocket) implements WebSocket.Client<FeedMessage> {
        @Override
        public Codec<FeedMessage> codec(Address self) {
            return exchange.newCodec();
        }

        @Override
        public int frameLimit() {
            return MESSAGE_MEBIBYTES << 20;
        }
    }

    /// Checks that the parameters fit together.
    ///
    /// @throws IllegalArgumentException with advice for the user
    public void check() {
        if (exchange.isEmpty() && !equals(NONE)) {
            throw new IllegalArgumentException((url.isPresent() ? "a URL needs" : "'currencies' and 'pairs' need")
                    + " an exchange: set 'exchange' to " + Exchange.words());
        } else if (currencies.isPresent() && pairs.isPresent()) {
            throw new IllegalArgumentException("give either 'currencies' or 'pairs'");
        } else if (pairs.filter(List::isEmpty).isPresent()
                || (currencies.isPresent() && !isAll() && namedCurrencies().size() < 2)) {
            throw new IllegalArgumentException("name at least one pair or two currencies, such as BTC,ETH,USDT");
        } else if (!listsPairs() && isAll()) {
            throw new IllegalArgumentException(
                    title()
                            + " does not list its pairs on a WebSocket, so 'all' is not possible: name the currencies or the pairs");
        } else if (!listsPairs()) {
            codec().requests(candidates());
        }
    }

    public Transport<FeedMessage> transport() {
        return url.isPresent() ? new Wire(exchange.orElseThrow(), url.get()) : SimulatedExchange.TRANSPORT;
    }

    /// The name of the exchange, for the beginning of a sentence.
    public String title() {
        return url.isPresent() ? exchange.orElseThrow().title() : "The exchange";
    }

    ExchangeCodec codec() {
        return exchange.orElseThrow().newCodec();
    }

    boolean listsPairs() {
        return url.isEmpty() || codec().listsPairs();
    }

    private boolean isAll() {
        return currencies.map(ALL::equals).orElse(url.isEmpty() && pairs.isEmpty());
    }

    ImmutableSet<Currency> namedCurrencies() {
        if (isAll()) {
            return ImmutableSet.of();
        }
        return currencies.orElse(ImmutableList.of()).stream()
                .map(Currency::parse)
                .collect(ImmutableSet.toImmutableSet());
    }

    /// Selects the pairs to follow.
    public Predicate<Pair> selection() {
        if (isAll()) {
            return _ -> true;
        }
        Set<Currency> named = namedCurrencies();
        return named.isEmpty()
                ? ImmutableSet.copyOf(candidates())::contains
                : pair -> named.contains(pair.base()) && named.contains(pair.in());
    }

    /// The pairs to ask for without a list from the exchange.
    ImmutableList<Pair> candidates() {
        return ImmutableSet.copyOf(pairs.or(() -> currencies.map(ExchangeConfig::pairsAmong))
                        .orElseGet(() -> codec().usualPairs()))
                .asList();
    }

    /// All pairs of two currencies, in both orders.
    static ImmutableList<Pair> pairsAmong(List<String> codes) {
        List<Currency> all = codes.stream().map(Currency::parse).toList();
        return all.stream()
                .flatMap(base -> all.stream().filter(in -> !in.equals(base)).map(in -> new Pair(base, in)))
                .collect(ImmutableList.toImmutableList());
    }

    /// The currencies and pairs that the user has named, and that do not occur in these pairs.
    ImmutableList<String> missingIn(Set<Pair> present) {
        Set<Currency> missing = new LinkedHashSet<>(namedCurrencies());
        for (Pair pair : present) {
            missing.remove(pair.base());
            missing.remove(pair.in());
        }
        return Stream.concat(
                        missing.stream(),
                        pairs.orElse(ImmutableList.of()).stream().filter(pair -> !present.contains(pair)))
                .map(Object::toString)
                .collect(ImmutableList.toImmutableList());
    }
}
