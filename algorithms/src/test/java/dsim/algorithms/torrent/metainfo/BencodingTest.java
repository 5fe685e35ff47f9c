package dsim.algorithms.torrent.metainfo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.actor.ByteString;
import dsim.codec.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BencodingTest {

    private static ByteString bytes(String latin1) {
        return ByteString.of(latin1.getBytes(StandardCharsets.ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "de",
                "d0:i0ee",
                "d4:spaml1:a1:bee",
                "d3:cow3:moo4:spam4:eggse",
                "d1:ai-9223372036854775808e1:bi9223372036854775807ee",
                "d2:a\u007f0:2:a\u00800:e",
                "d1:ad1:bldeleeee"
            })
    void encodesAndDecodes(String text) throws MalformedMessageException {
        assertEquals(bytes(text), Bencoding.encode(Bencoding.dictionary(bytes(text))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "d",
                "i1e",
                "le",
                "dee",
                "d1:a0:",
                "d1:ai03ee",
                "d1:ai-0ee",
                "d1:ai+1ee",
                "d1:aiee",
                "d1:ai9223372036854775808ee",
                "d01:a0:e",
                "d-1:a0:e",
                "d99:a0:e",
                "d2147483647:a0:e",
                "d9999999999:a0:e",
                "d1:b0:1:a0:1:b0:e",
                "d1:a0:1:a0:e",
                "de\nde",
                "di1e0:e",
                "x"
            })
    void refusesAllOtherEncodings(String text) {
        assertThrows(MalformedMessageException.class, () -> Bencoding.dictionary(bytes(text)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"l", "d0:"})
    void limitsTheDepth(String level) {
        ByteString deep = bytes("d0:" + level.repeat(100_000));

        assertThrows(MalformedMessageException.class, () -> Bencoding.dictionary(deep));
    }
}
