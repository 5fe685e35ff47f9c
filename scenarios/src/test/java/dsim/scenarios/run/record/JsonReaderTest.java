package dsim.scenarios.run.record;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.reports.print.JsonPrinter;
import java.math.BigDecimal;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {

    @Test
    void readsPrintedJson() throws BrokenRecordException {
        ImmutableMap<String, Object> value = ImmutableMap.of(
                "text", "d² \"quoted\" \\ and\nmore\u0000\u2028\ud83d\ude00",
                "numbers",
                        ImmutableList.of(
                                BigDecimal.ZERO, new BigDecimal("-1.5"), new BigDecimal("18446744073709551615")),
                "truth", ImmutableList.of(true, false),
                "nothing", Optional.empty(),
                "empty", ImmutableList.of(ImmutableMap.of(), ImmutableList.of(), ""));

        assertEquals(value, JsonReader.read(JsonPrinter.print(value)));
        assertEquals(value, JsonReader.read(JsonPrinter.line(value)));
    }

    @Test
    void readsEscapes() throws BrokenRecordException {
        assertEquals("\b\f\n\r\t/\"\\\u00e9", JsonReader.read("\"\\b\\f\\n\\r\\t\\/\\\"\\\\\\u00e9\""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "{\"a\" 1}",
                "{\"a\": 1,}",
                "{\"a\": 1, \"a\": 2}",
                "[1,]",
                "\"a",
                "tru",
                "01",
                "NaN",
                "1 2"
            })
    void rejectsInvalidJson(String text) {
        assertThrows(BrokenRecordException.class, () -> JsonReader.read(text));
    }

    @Test
    void reportsTheLineOfAnError() {
        BrokenRecordException e =
                assertThrows(BrokenRecordException.class, () -> JsonReader.read("{\n  \"seed\" 42\n}"));

        assertTrue(e.getMessage().startsWith("invalid JSON, in line 2: "), e.getMessage());
    }

    @Test
    void limitsTheNesting() {
        assertThrows(BrokenRecordException.class, () -> JsonReader.read("[".repeat(100_000)));
    }
}
