package dsim.scenarios.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Ticker;
import com.google.common.collect.Iterables;
import dsim.scenarios.testkit.Shell;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ProgressLineTest {
    private final BlockingQueue<String> shown = new LinkedBlockingQueue<>();
    private volatile long seconds;

    private Console terminal() {
        PrintWriter screen = new PrintWriter(Writer.nullWriter()) {
            @Override
            public void print(String text) {
                shown.add(text.strip());
            }
        };
        Ticker clock = new Ticker() {
            @Override
            public long read() {
                return TimeUnit.SECONDS.toNanos(seconds);
            }
        };
        Console pipe = Shell.in(Path.of("")).console();
        return new Console(
                screen,
                screen,
                true,
                pipe.screen(),
                clock,
                pipe.directory(),
                pipe.environment(),
                pipe.call(),
                pipe.algorithms(),
                pipe.inputs());
    }

    private String lineAt(long time) throws InterruptedException {
        seconds = time;
        String line = shown.take();
        while (!line.startsWith("[" + time + " s]")) {
            line = shown.take();
        }
        return line;
    }

    @Test
    @Timeout(300)
    void isRedrawnWhileNoTrialEndsAndKeepsItsEstimate() throws InterruptedException {
        try (ProgressLine percent =
                ProgressLine.ticking(terminal(), "trials").begin(4).withTimeLeft()) {
            assertEquals("[10 s] 0 of 4 trials", lineAt(10));

            percent.step();

            assertEquals("[11 s] 1 of 4 trials, about 30 s left", lineAt(11));
        }
        assertEquals("", Iterables.getLast(shown));
    }
}
