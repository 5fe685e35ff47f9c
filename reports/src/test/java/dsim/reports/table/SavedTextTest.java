package dsim.reports.table;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.io.CharStreams;
import com.google.common.primitives.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {

    private static final String NAMES = "name\r\nJosé \ufffd 😀\nJiří Dvořák";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsUnicodeAfterAMark(Charset charset) throws IOException {
        byte[] bytes = ("\ufeff" + NAMES).getBytes(charset);

        assertEquals(NAMES, SavedText.decode(bytes));
        assertEquals(NAMES, CharStreams.toString(SavedText.lenientReader(new ByteArrayInputStream(bytes))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "\ufffd", NAMES})
    void readsUtf8WithoutAMark(String text) {
        assertEquals(text, SavedText.decode(text.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({"windows-1250, 2, 3", "UTF-16LE, 1, 2", "UTF-16BE, 1, 1", "X-UTF-32LE-BOM, 1, 1"})
    void refusesAnotherEncoding(Charset charset, int line, int column) {
        assertEquals(List.of(line, column), refusedAt("name\r\nJiří Dvořák\r\n".getBytes(charset)));
    }

    @Test
    void refusesALogThatContinuesInUtf16() {
        assertEquals(List.of(3, 2), refusedAt(Bytes.concat("1 2\r2 3\r".getBytes(UTF_8), "3 4\r".getBytes(UTF_16LE))));
    }

    /// After a valid U+FFFD: a stray byte, a character that is cut off, and both orders of a stray byte and NUL.
    @ParameterizedTest
    @ValueSource(
            strings = {"efbfbd0a41e942", "efbfbd0a41c3", "efbfbd0a41e90a00", "efbfbd0a41000ae9", "fffefdff0a00410042"})
    void namesTheFirstWrongCharacter(String hex) {
        assertEquals(List.of(2, 2), refusedAt(HexFormat.of().parseHex(hex)));
    }

    @Test
    void keepsTheRestOfADamagedStoredFile() {
        assertEquals("é\ufffdé", SavedText.decodeLenient(HexFormat.of().parseHex("c3a9ffc3a9")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "00fF | 00fF",
                "0x00 0Xff | 00ff",
                "\ufeff\"00\t'ff'\" | 00ff",
                "00f |",
                "00fg |",
                "100x00 |",
                "`` |"
            })
    void findsTheDigitsOfWholeBytes(String text, String digits) {
        assertEquals(Optional.ofNullable(digits), SavedText.hexDigits(text));
    }

    @Test
    void removesOnlyALeadingMark() {
        assertEquals("a\ufeff", SavedText.unmarked("\ufeffa\ufeff"));
        assertEquals("a", SavedText.unmarked("a"));
    }

    private static List<Integer> refusedAt(byte[] bytes) {
        MalformedTextException refusal = assertThrows(MalformedTextException.class, () -> SavedText.decode(bytes));
        return List.of(refusal.line(), refusal.column());
    }
}
