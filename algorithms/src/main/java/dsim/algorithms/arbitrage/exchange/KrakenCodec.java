package dsim.algorithms.arbitrage.exchange;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonStringWriter;
import com.grack.nanojson.JsonWriter;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Follow;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Heartbeat;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.PairList;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Rejected;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Suspended;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Kraken's Spot WebSocket API, version 2: the channels `status`, `instrument` and `ticker`. Source: docs.kraken.com.
final class KrakenCodec extends ExchangeCodec {

    private static final String ONLINE = "online";

    @Override
    boolean listsPairs() {
        return true;
    }

    @Override
    ImmutableList<Pair> usualPairs() {
        return ExchangeConfig.pairsAmong(
                List.of("BTC", "ETH", "SOL", "XRP", "ADA", "LTC", "DOGE", "USDT", "USDC", "USD", "EUR", "GBP"));
    }

    @Override
    List<List<Pair>> requests(List<Pair> pairs) {
        return List.of(pairs);
    }

    @Override
    String write(FeedMessage request) {
        JsonStringWriter json =
                JsonWriter.string().object().value("method", "subscribe").object("params");
        if (request instanceof Follow follow) {
            // Without this trigger, Kraken sends a ticker only after a trade.
            json.value("channel", "ticker")
                    .value("event_trigger", "bbo")
                    .array("symbol", Lists.transform(follow.pairs(), Pair::toString));
        } else {
            json.value("channel", "instrument");
        }
        return json.end().end().done();
    }

    @Override
    ExchangeMessage read(JsonObject json) {
        if (!json.getBoolean("success", true)) {
            return new Rejected(pair(json), remark(json.get("error")));
        }
        return switch (json.getString("channel", "")) {
            case "ticker" -> prices(objects(json, "data"));
            case "instrument" -> pairs(objects(json.getObject("data", new JsonObject()), "pairs"));
            case "status" -> status(objects(json, "data"));
            default -> new Heartbeat();
        };
    }

    private static Optional<Pair> pair(JsonObject json) {
        return Pair.named(json.getString("symbol", ""));
    }

    private static Prices prices(List<JsonObject> data) {
        ImmutableList.Builder<Ticker> tickers = ImmutableList.builder();
        for (JsonObject each : data) {
            pair(each)
                    .ifPresent(pair -> tickers.add(new Ticker(
                            pair,
                            number(each, "bid"),
                            number(each, "ask"),
                            number(each, "bid_qty"),
                            number(each, "ask_qty"))));
        }
        return new Prices(tickers.build(), 0);
    }

    private static PairList pairs(List<JsonObject> data) {
        List<Pair> trading = new ArrayList<>();
        List<Pair> halted = new ArrayList<>();
        for (JsonObject each : data) {
            pair(each).ifPresent(each.getString("status", "").equals(ONLINE) ? trading::add : halted::add);
        }
        return new PairList(
                ImmutableList.copyOf(trading),
                ImmutableList.copyOf(halted),
                data.size() - trading.size() - halted.size());
    }

    private static ExchangeMessage status(List<JsonObject> data) {
        String system = data.isEmpty() ? ONLINE : data.getFirst().getString("system", ONLINE);
        return system.equals(ONLINE) ? new Heartbeat() : new Suspended(remark(system));
    }
}
