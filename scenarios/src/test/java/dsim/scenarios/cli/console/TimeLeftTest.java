package dsim.scenarios.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Ticker;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeLeftTest {

    private long seconds;
    private final TimeLeft left = new TimeLeft(new Ticker() {
        @Override
        public long read() {
            return TimeUnit.SECONDS.toNanos(seconds);
        }
    });

    @ParameterizedTest
    @CsvSource({
        "1, 1, ''",
        "10, 500, about 10 s left",
        "10, 4, about 42 min left",
        "36, 1, about 10 h left",
        "10, 1000, ''"
    })
    void extendsThePaceSoFar(long elapsed, long done, String text) {
        seconds = elapsed;

        assertEquals(text, left.text(done, 1000));
    }
}
