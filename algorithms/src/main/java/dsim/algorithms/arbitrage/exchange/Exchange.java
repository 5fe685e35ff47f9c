package dsim.algorithms.arbitrage.exchange;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.pricefeed.market.Pair;
import java.util.Arrays;
import java.util.stream.Collectors;

/// The exchanges whose public prices dsim can read. Recordings depend on the fees and on the usual pairs.
public enum Exchange {
    KRAKEN("Kraken", "wss://ws.kraken.com/v2", 0.008),
    BINANCE("Binance", "wss://data-stream.binance.vision/stream", 0.001);

    /// Well-known national currencies and stablecoins.
    private static final ImmutableSet<String> STABLE =
            ImmutableSet.of("USD", "EUR", "GBP", "CHF", "CAD", "AUD", "JPY", "USDT", "USDC", "DAI", "PYUSD");

    private final String title;
    private final String url;
    private final double takerFee;

    Exchange(String title, String url, double takerFee) {
        this.title = title;
        this.url = url;
        this.takerFee = takerFee;
    }

    ExchangeCodec newCodec() {
        return switch (this) {
            case KRAKEN -> new KrakenCodec();
            case BINANCE -> new BinanceCodec();
        };
    }

    /// The path in the URL of the real exchange, such as `/v2`.
    String usualPath() {
        return url.substring(url.indexOf('/', "wss://".length()));
    }

    public String title() {
        return title;
    }

    /// The share of each trade that a new account pays.
    public double takerFee() {
        return takerFee;
    }

    /// Whether a pair really costs less than the [#takerFee] that dsim charges.
    boolean hasLowerFee(Pair pair) {
        return this == KRAKEN
                && STABLE.contains(pair.base().toString())
                && STABLE.contains(pair.in().toString());
    }

    /// The parameters that the argument of `live arbitrage` stands for; none if it is the address of a price feed.
    ///
    /// @throws IllegalArgumentException if the argument is neither an address, nor a URL, nor the name of an exchange
    public static ImmutableMap<String, String> parametersOf(String argument) {
        if (argument.contains(":")) {
            return argument.contains("/") ? ImmutableMap.of("url", argument) : ImmutableMap.of();
        }
        for (Exchange exchange : values()) {
            if (Ascii.equalsIgnoreCase(exchange.name(), argument)) {
                return ImmutableMap.of("url", exchange.url, "exchange", Ascii.toLowerCase(argument));
            }
        }
        throw new IllegalArgumentException(
                "expected an address HOST:PORT such as 127.0.0.1:50403, a URL, or an exchange: " + words());
    }

    static String words() {
        return Arrays.stream(values())
                .map(each -> Ascii.toLowerCase(each.name()))
                .collect(Collectors.joining(" or "));
    }
}
