package dsim.scenarios.show.playground;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Ascii85Test {

    /// The texts come from Python's `base64.a85encode`, with `~` for `<`, and without the short form of zeros.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        4d616e20 | 9jqo^
        4d616e2069 | 9jqo^B`
        4d616e206973 | 9jqo^Bla
        4d616e20697320 | 9jqo^BlbB
        00000000ffffffff | !!!!!s8W-!
        737572652e | F*2M7/c
        80ff01541b | JH#XL)Z
        54 | ;u
        5555 | ~E0
        """)
    void encodesWholeAndPartialGroups(String hex, String text) {
        assertEquals(text, Ascii85.encode(HexFormat.of().parseHex(hex)));
    }
}
