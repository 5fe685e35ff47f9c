package dsim.scenarios.browser.jdk.methods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class InstantMethodsTest {

    /** Steps of 17 h go through all days and hours; their fractions have 3, 6 and 9 digits. */
    @Test
    void writesTimesLikeTheJdk() {
        Instant end = Instant.parse("2405-01-01T00:00:00Z");

        int[] nanos = {0, 120_000_000, 3000, 7};
        for (Instant time = Instant.parse("1890-01-01T00:00:00Z");
                time.isBefore(end);
                time = time.plus(Duration.ofSeconds(61_211))) {
            Instant each = time.plusNanos(nanos[(int) Math.floorMod(time.getEpochSecond(), 4L)]);
            assertEquals(each.toString(), InstantMethods.toString(each));
        }
    }
}
