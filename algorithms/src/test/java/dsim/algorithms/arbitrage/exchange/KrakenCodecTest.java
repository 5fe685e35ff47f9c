package dsim.algorithms.arbitrage.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.codec.MalformedMessageException;
import dsim.codec.WebSocket.Frame;
import dsim.codec.WebSocket.FrameType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One unusual ticker must not end the connection, because the snapshot of the next connection would repeat it.
class KrakenCodecTest {

    private static FeedMessage ticker(String fields) throws MalformedMessageException {
        byte[] json = ("{'channel':'ticker','data':[{'symbol':'ETH/BTC'," + fields + "}]}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
        ByteBuffer frame = ByteBuffer.allocate(Frame.HEADER_BYTES + json.length)
                .put((byte) FrameType.TEXT.ordinal())
                .putInt(json.length)
                .put(json)
                .flip();
        return new KrakenCodec().decode(frame).orElseThrow().message();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'bid':1e-08,'ask':2.5E-8,'ask_qty':12345678901234567890,'change':-0.00 | 1e-8 | 2.5e-8 | 12345678901234567890",
                "'bid':0.00000,'bid_qty':0.0,'ask':2,'ask_qty':3 | 0 | 2 | 3",
                "'bid':null,'bid_qty':null,'ask':2,'ask_qty':3 | 0 | 2 | 3",
                "'bid':'1.5','ask':2 | 1.5 | 2 | 0"
            })
    void readsEachFormOfANumber(String fields, double bid, double ask, double askSize) throws Exception {
        assertEquals(
                new Prices(ImmutableList.of(new Ticker(Pair.parse("ETH/BTC"), bid, ask, 0, askSize)), 0),
                ticker(fields));
    }

    @Test
    void refusesAWordAsAPrice() {
        assertThrows(MalformedMessageException.class, () -> ticker("'bid':'low','ask':2"));
    }
}
