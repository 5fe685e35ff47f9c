package dsim.algorithms.arbitrage.exchange;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonWriter;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Follow;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Heartbeat;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Rejected;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Suspended;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.document.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The `bookTicker` streams of Binance's spot market. Source: "WebSocket Streams" in binance-spot-api-docs.
///
/// Binance writes ETH/BTC as `ETHBTC`, which no rule can split. So the codec remembers the pairs that it has asked for.
final class BinanceCodec extends ExchangeCodec {

    private static final int STREAMS_MAX = 1024;

    /// Binance silently ignores a request of more than about 4,096 bytes.
    private static final int STREAM_BYTES_MAX = 3900;

    private final Map<String, Pair> bySymbol = new HashMap<>();
    private int requestId;

    @Override
    boolean listsPairs() {
        return false;
    }

    @Override
    ImmutableList<Pair> usualPairs() {
        List<String> codes =
                List.of("USDT", "USDC", "BTC", "ETH", "BNB", "SOL", "XRP", "ADA", "LTC", "TRX", "LINK", "DOGE");
        ImmutableList.Builder<Pair> pairs = ImmutableList.builder();
        for (int in = 0; in < 3; in++) { // each of the first three prices all currencies after it
            for (String base : codes.subList(in + 1, codes.size())) {
                pairs.add(new Pair(Currency.of(base), Currency.of(codes.get(in))));
            }
        }
        return pairs.build();
    }

    @Override
    List<List<Pair>> requests(List<Pair> pairs) {
        if (pairs.size() > STREAMS_MAX) {
            throw new IllegalArgumentException("Binance allows 1,024 pairs on a connection, not "
                    + Numbers.grouped(pairs.size()) + ": name fewer pairs, or at most 32 currencies");
        }
        Map<String, Pair> symbols = new HashMap<>();
        int longest = 1;
        for (Pair pair : pairs) {
            Pair other = symbols.put(symbol(pair), pair);
            if (other != null) {
                throw new IllegalArgumentException(
                        "Binance has the same name for " + pair + " and " + other + ": name only pairs that exist");
            }
            longest =
                    Math.max(longest, (JsonWriter.string(stream(pair)) + ",").getBytes(StandardCharsets.UTF_8).length);
        }
        return Lists.partition(pairs, STREAM_BYTES_MAX / longest);
    }

    private static String symbol(Pair pair) {
        return Ascii.toUpperCase(pair.base().toString() + pair.in());
    }

    private static String stream(Pair pair) {
        return Ascii.toLowerCase(symbol(pair)) + "@bookTicker";
    }

    @Override
    String write(FeedMessage request) {
        List<Pair> pairs = ((Follow) request).pairs();
        pairs.forEach(pair -> bySymbol.put(symbol(pair), pair));
        return JsonWriter.string()
                .object()
                .value("method", "SUBSCRIBE")
                .array("params", Lists.transform(pairs, BinanceCodec::stream))
                .value("id", ++requestId)
                .end()
                .done();
    }

    @Override
    ExchangeMessage read(JsonObject json) {
        JsonObject error = json.getObject("error", json);
        JsonObject data = json.getObject("data", json); // only the path /stream wraps its events
        String event = data.getString("e", "bookTicker");
        Pair pair = bySymbol.get(data.getString("s", ""));
        if (pair != null && event.equals("bookTicker")) {
            return new Prices(
                    ImmutableList.of(new Ticker(
                            pair, number(data, "b"), number(data, "a"), number(data, "B"), number(data, "A"))),
                    0);
        } else if (error.has("code") && error.has("msg")) {
            return new Rejected(Optional.empty(), remark(error.get("msg")));
        }
        return event.equals("serverShutdown") ? new Suspended(event) : new Heartbeat();
    }
}
