package dsim.algorithms.torrent.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.metainfo.Bencoding;
import dsim.algorithms.torrent.metainfo.Dictionary;
import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import dsim.codec.Codec;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;

/**
 * Arbitrary bytes are read or refused, and nothing else happens. With {@code JAZZER_FUZZ=1} in the environment new inputs are
 * searched for.
 */
class TorrentFuzzTest {

    @FuzzTest(maxDuration = "5m")
    void readsOrRefusesAnyStream(byte[] bytes) {
        Codec<TorrentMessage> codec = new TorrentTransport().codec(Address.of("p1", 6881));
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            while (in.hasRemaining() && codec.decode(in).isPresent()) {
                // reads the next message
            }
            codec.decodeLast(in);
        } catch (MalformedMessageException refused) {
            // as expected
        }
    }

    @FuzzTest(maxDuration = "5m")
    void readsOrRefusesAnyBencoding(byte[] bytes) throws MalformedMessageException {
        Dictionary read;
        try {
            read = Bencoding.dictionary(ByteString.of(bytes));
        } catch (MalformedMessageException refused) {
            return;
        }
        assertEquals(read, Bencoding.dictionary(Bencoding.encode(read)));
    }

    @FuzzTest(maxDuration = "5m")
    void readsOrRefusesAnyTorrentFile(byte[] bytes) {
        try {
            Metainfo.parse(ByteString.of(bytes));
        } catch (IllegalArgumentException refused) {
            // as expected
        }
    }
}
