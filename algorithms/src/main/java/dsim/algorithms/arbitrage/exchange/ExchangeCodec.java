package dsim.algorithms.arbitrage.exchange;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import dsim.actor.ByteString;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Heartbeat;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Ping;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Pong;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.WebSocket.Frame;
import dsim.codec.WebSocket.FrameType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The client's side of an exchange's protocol: JSON objects on a WebSocket. Unknown fields and unknown types of
/// messages are ignored.
abstract class ExchangeCodec implements Codec<FeedMessage> {

    /// The JSON parser calls itself for each level.
    private static final int DEPTH_MAX = 64;

    private static final int PARTS_MAX = 500_000;
    private static final int REMARK_LENGTH_MAX = 120;

    /// Whether the exchange answers `ListPairs`.
    abstract boolean listsPairs();

    /// The pairs to follow if the user names none. If the exchange lists its pairs, some of these need not exist.
    abstract ImmutableList<Pair> usualPairs();

    /// Divides a subscription into requests that the exchange accepts.
    ///
    /// @throws IllegalArgumentException if one connection cannot follow these pairs
    abstract List<List<Pair>> requests(List<Pair> pairs);

    /// The JSON of `ListPairs` or `Follow`.
    abstract String write(FeedMessage request);

    /// Translates a message of the exchange.
    ///
    /// @throws IllegalArgumentException if a necessary field is invalid
    abstract ExchangeMessage read(JsonObject json);

    @Override
    public final void encode(FeedMessage message, ByteSink out) {
        Frame frame = message instanceof Ping
                ? new Frame(FrameType.PING, ByteString.empty())
                : new Frame(FrameType.TEXT, ByteString.of(write(message).getBytes(StandardCharsets.UTF_8)));
        frame.write(out);
    }

    @Override
    public final Optional<Decoded<FeedMessage>> decode(ByteBuffer in) throws MalformedMessageException {
        Optional<Frame> frame = Frame.read(in);
        if (frame.isEmpty()) {
            return Optional.empty();
        }
        FeedMessage message = switch (frame.get().type()) {
            case TEXT -> parse(frame.get().payload().toByteArray());
            case PING -> new Heartbeat();
            case PONG -> new Pong();
        };
        return Optional.of(new Decoded<>(Optional.empty(), message));
    }

    private ExchangeMessage parse(byte[] json) throws MalformedMessageException {
        checkShape(json);
        try {
            return read(JsonParser.object().withLazyNumbers().from(new String(json, StandardCharsets.UTF_8)));
        } catch (JsonParserException e) {
            throw new MalformedMessageException("not a JSON object", e);
        } catch (IllegalArgumentException e) {
            throw new MalformedMessageException(remark(e.getMessage()), e);
        }
    }

    /// Refuses JSON that would exhaust the stack or the heap.
    private static void checkShape(byte[] json) throws MalformedMessageException {
        int depth = 0;
        int parts = 0;
        boolean isInString = false;
        int at = 0;
        while (at < json.length) {
            byte next = json[at++];
            if (next == '"') {
                isInString = !isInString;
            } else if (isInString) {
                at += next == '\\' ? 1 : 0;
            } else if (next == '{' || next == '[') {
                depth++;
                parts++;
            } else if (next == '}' || next == ']') {
                depth--;
            } else if (next == ',') {
                parts++;
            }
            if (depth > DEPTH_MAX || parts > PARTS_MAX) {
                throw new MalformedMessageException("the JSON has too many levels or values");
            }
        }
    }

    /// A price or size, written as a number or as a string. Without a value it is 0: no offer, or an unknown size.
    static double number(JsonObject json, String field) {
        Object value = json.get(field);
        if (value == null) {
            return 0;
        } else if (value instanceof Number number) {
            return number.doubleValue();
        }
        try {
            return Double.parseDouble(String.valueOf(value));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("'" + field + "' is not a number", e);
        }
    }

    /// The objects in an array.
    static List<JsonObject> objects(JsonObject json, String field) {
        return ImmutableList.copyOf(Iterables.filter(json.getArray(field, new JsonArray()), JsonObject.class));
    }

    /// The exchange's own words, shortened, and with only printable ASCII characters.
    static String remark(@Nullable Object words) {
        return Ascii.truncate(String.valueOf(words), REMARK_LENGTH_MAX, "...").replaceAll("[^ -~]", "?");
    }
}
