package dsim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.check.Basis.Period;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StallsTest {

    private static final long MILLI = 1_000_000;

    private final Stalls stalls = new Stalls();

    @Test
    void noticesAPulseThatIsASecondLateAndAStallAtTheEnd() {
        LongStream.of(100, 1199, 2299, 2399).forEach(millis -> stalls.onPulse(millis * MILLI));

        assertEquals(
                List.of(new Period(1199 * MILLI, 2299 * MILLI), new Period(2399 * MILLI, 9000 * MILLI)),
                stalls.until(9000 * MILLI));
    }

    @Test
    void keepsABoundedListThatStillCoversEveryStall() {
        LongStream.rangeClosed(1, 500).forEach(pulse -> stalls.onPulse(pulse * 2000 * MILLI));

        List<Period> all = stalls.until(1_000_000 * MILLI);

        assertEquals(100, all.size());
        assertEquals(new Period(198_000 * MILLI, 1_000_000 * MILLI), all.getLast());
    }
}
