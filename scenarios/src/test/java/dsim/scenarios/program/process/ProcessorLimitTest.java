package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ticker;
import dsim.scenarios.program.StalledException;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessorLimitTest {

    private Duration now = Duration.ZERO;
    private Duration used = Duration.ofHours(1);
    private final ProcessorLimit limit = new ProcessorLimit(Duration.ofSeconds(20), () -> used, new Ticker() {
        @Override
        public long read() {
            return now.toNanos();
        }
    });

    private long secondsUntilOver(long processorMillisPerSecond) {
        long seconds = 0;
        for (; !limit.isOver(); seconds++) {
            now = now.plusSeconds(1);
            used = used.plusMillis(processorMillisPerSecond);
        }
        return seconds;
    }

    /// The first second is free, and the last one exceeds the limit.
    @ParameterizedTest
    @ValueSource(longs = {1000, 100, 10})
    void allowsTheSameWorkWithAnyShareOfTheProcessor(long millisPerSecond) {
        assertEquals(20_000 / millisPerSecond + 2, secondsUntilOver(millisPerSecond));
        assertTrue(limit.isExceeded());
        limit.requireNotStalled("p");

        limit.restart();
        assertEquals(22, secondsUntilOver(1000));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 2})
    void doesNotBlameAProcessThatHardlyComputes(long millisPerSecond) {
        assertEquals(30, secondsUntilOver(millisPerSecond));
        assertFalse(limit.isExceeded());
        assertThrows(StalledException.class, () -> limit.requireNotStalled("p"));
    }

    @Test
    void ignoresTheTimeInWhichTheMachineSleeps() {
        now = now.plusHours(8);

        assertFalse(limit.isOver());
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void countsTheWorkOfAChildProcess() throws IOException, InterruptedException {
        Process parent = new ProcessBuilder("sh", "-c", "while :; do :; done & wait").start();
        try {
            assertFalse(ProcessorLimit.awaitExit(parent, Duration.ofMillis(50), "sh"));
        } finally {
            parent.descendants().forEach(ProcessHandle::destroyForcibly);
            parent.destroyForcibly();
        }
    }

    @ParameterizedTest
    @CsvSource({"' 1:02.50', 62500", "01:00:02, 3602000", "'', 0"})
    void readsTheTimesOfPs(String printed, long millis) {
        assertEquals(Duration.ofMillis(millis), ProcessorTime.parse(printed + "\n"));
    }
}
