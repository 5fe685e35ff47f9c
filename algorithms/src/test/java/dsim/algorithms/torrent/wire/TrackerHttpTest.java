package dsim.algorithms.torrent.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage;
import dsim.codec.Codec;
import dsim.codec.MalformedMessageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Answers that libtorrent accepts, and requests of first clients and browsers.
class TrackerHttpTest {
    private static final Address PEER = Address.of("127.0.0.1", 257);
    private static final String PEERS = "5:peers6:\177\0\0\1\1\1";
    private static final String BODY = "d" + PEERS + "e";

    /// The message of a text that arrives byte by byte; it must need all of them.
    private static TorrentMessage decoded(String text) throws MalformedMessageException {
        Codec<TorrentMessage> codec = new TorrentTransport().codec(PEER);
        ByteBuffer in = StandardCharsets.ISO_8859_1.encode(text);
        for (int arrived = 1; arrived < text.length(); arrived++) {
            assertEquals(Optional.empty(), codec.decode(in.limit(arrived)));
        }
        return codec.decode(in.limit(text.length())).orElseThrow().message();
    }

    private static String response(String body) {
        return "HTTP/1.1 200 OK\r\ncontent-length: " + body.length() + "\r\n\r\n" + body;
    }

    private static String packed(String body) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(body.getBytes(StandardCharsets.ISO_8859_1));
        }
        return bytes.toString(StandardCharsets.ISO_8859_1);
    }

    @Test
    void namesAPeerInManyForms() throws IOException, MalformedMessageException {
        for (String text : List.of(
                response(BODY + "\n"),
                response(BODY).replace("\r", ""),
                response(packed(BODY)),
                response("d" + PEERS + "8:intervali0ee"),
                response("d8:intervali01e12:min intervali10e" + PEERS + "e"),
                response("d5:peers7:\177\0\0\1\1\1xe"),
                response("d5:peersld2:ip1:xed4:porti257e2:ip9:127.0.0.1eee"),
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1;a=b\r\nd\r\n10\r\n" + PEERS
                        + "e\r\n0\r\nA: b\r\n\r\n")) {
            assertEquals(new TrackerMessage.Peers(Duration.ofSeconds(10), ImmutableList.of(PEER)), decoded(text), text);
        }
    }

    @Test
    void limitsWhatItUnpacks() throws IOException {
        String text = response(packed(BODY + " ".repeat(1 << 20)));

        assertThrows(MalformedMessageException.class, () -> decoded(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "GET /|'info_hash' is missing in the query",
                "GET /announce?info_hash=abc|'info_hash' has 3 bytes, not 20",
                "HEAD /|a tracker answers GET only"
            })
    void saysWhatIsWrongWithARequest(String request, String reason) throws MalformedMessageException {
        assertEquals(new TrackerMessage.BadRequest(reason), decoded(request + " HTTP/1.1\r\n\r\n"));
    }

    @Test
    void isNotAwaitedAfterRandomBytesThatBeginWithALetter() {
        assertThrows(MalformedMessageException.class, () -> decoded("G\213\62\360"));
    }
}
