package dsim.algorithms.clocks.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Texts captured from published programs of courses. */
class PythonTimeTest {

    private static final Instant TIME = Instant.parse("2026-12-17T15:32:21.594311Z");

    private static ByteBuffer ascii(String text) {
        return StandardCharsets.US_ASCII.encode(text);
    }

    @Test
    void printsTimesAsPythonDoes() {
        assertEquals("2026-12-17 15:32:21.594311", PythonTime.text(TIME, ZoneOffset.UTC));
        assertEquals("2026-12-17 21:02:21.594311", PythonTime.text(TIME, ZoneId.of("Asia/Kolkata")));
        assertEquals("2026-12-17 15:32:21", PythonTime.text(Instant.parse("2026-12-17T15:32:21Z"), ZoneOffset.UTC));
        assertEquals("1797521541.594311", PythonTime.seconds(TIME));
    }

    @Test
    void readsTwoAdjacentTimes() throws MalformedMessageException {
        ByteBuffer joined = ascii("2026-12-17 15:32:212026-12-17 15:32:21.594311");

        assertEquals(Optional.of(Instant.parse("2026-12-17T15:32:21Z")), PythonTime.readText(joined, ZoneOffset.UTC));
        assertEquals(Optional.of(TIME), PythonTime.readText(joined, ZoneOffset.UTC));
        assertEquals(0, joined.remaining());
    }

    @Test
    void waitsForTheRestOfATime() throws MalformedMessageException {
        ByteBuffer part = ascii("2026-12-17 15:32:21.59");

        assertEquals(Optional.empty(), PythonTime.readText(part, ZoneOffset.UTC));
        assertEquals(22, part.remaining());
    }

    @Test
    void readsSecondsSince1970() throws MalformedMessageException {
        assertEquals(
                Optional.of(Instant.ofEpochSecond(1_797_521_549, 342_190_300)),
                PythonTime.readSeconds(ascii("1797521549.3421903")));
        for (String wrong : new String[] {"now", "1e99999999", "9".repeat(32)}) {
            assertThrows(MalformedMessageException.class, () -> PythonTime.readSeconds(ascii(wrong)), wrong);
        }
        assertThrows(
                MalformedMessageException.class,
                () -> PythonTime.readText(ascii("2026-13-17 15:32:21.594311"), ZoneOffset.UTC));
    }
}
