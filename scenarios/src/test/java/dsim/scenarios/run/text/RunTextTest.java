package dsim.scenarios.run.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTextTest {

    @ParameterizedTest
    @CsvSource({"0, 0.000 s", "5013400000, 5.013 s", "5013600000, 5.014 s", "1234500000000, '1,234.500 s'"})
    void roundsATimeToMilliseconds(long nanos, String text) {
        assertEquals(text, RunText.time(nanos));
    }

    /// A reader who types a printed time finds each event that is printed with this time, and no later event.
    @Test
    void endsAPrintedTimeWhereTheNextPrintedTimeBegins() {
        for (long millis = 0; millis < 3000; millis++) {
            long nanos = millis * 1_000_000;
            long last = RunText.lastInstantOf(nanos);

            assertEquals(RunText.time(nanos), RunText.time(last));
            assertEquals(RunText.time(nanos + 1_000_000), RunText.time(last + 1));
        }
    }

    @Test
    void takesAFinerTimeAsItIs() {
        assertEquals(5_013_001_000L, RunText.lastInstantOf(5_013_001_000L));
    }
}
