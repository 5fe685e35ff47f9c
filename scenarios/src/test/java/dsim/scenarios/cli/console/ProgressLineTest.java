package dsim.scenarios.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Ticker;
import com.google.common.collect.Iterables;
import com.google.common.util.concurrent.Uninterruptibles;
import dsim.scenarios.testkit.Shell;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ProgressLineTest {
    private final BlockingQueue<String> shown = new LinkedBlockingQueue<>();
    private volatile long seconds;

    private Console console(boolean isWatched) {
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
                isWatched,
                pipe.screen(),
                clock,
                pipe.directory(),
                pipe.environment(),
                pipe.call(),
                pipe.algorithms(),
                pipe.inputs(),
                screen,
                Optional.empty());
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
    void reachesAPipeAtGrowingIntervalsAndThenOnceAMinute() {
        List<Long> times = new ArrayList<>();

        try (ProgressLine progress = new ProgressLine(console(false), "runs", 240)) {
            for (long time = 0; time < 240; time++) {
                seconds = time;
                progress.step();
                if (shown.poll() != null) {
                    times.add(time);
                }
            }
        }

        assertEquals(List.of(5L, 10L, 20L, 40L, 100L, 160L, 220L), times);
    }

    @Test
    @Timeout(300)
    void reachesAPipeWhileNoTrialEnds() throws InterruptedException {
        try (ProgressLine progress =
                ProgressLine.ticking(console(false), "trials").begin(4)) {
            seconds = 5;
            assertEquals("dsim: [5 s] 0 of 4 trials", shown.take());

            progress.step();

            seconds = 10;
            assertEquals("dsim: [10 s] 1 of 4 trials", shown.take());
        }
    }

    @Test
    @Timeout(300)
    void ofAStageReachesAPipe() {
        Console pipe = console(false);
        try (Interruption interruption = new Interruption(pipe)) {
            Stages stages = new Stages(pipe, interruption);
            seconds = 5;

            Optional<String> line = stages.call(() -> "shrinking", () -> Uninterruptibles.takeUninterruptibly(shown));

            assertEquals(Optional.of("dsim: [5 s] shrinking"), line);
        }
    }

    @Test
    @Timeout(300)
    void isRedrawnWhileNoTrialEndsAndKeepsItsEstimate() throws InterruptedException {
        try (ProgressLine percent =
                ProgressLine.ticking(console(true), "trials").begin(4).withTimeLeft()) {
            assertEquals("[10 s] 0 of 4 trials", lineAt(10));

            percent.step();

            assertEquals("[11 s] 1 of 4 trials, about 30 s left", lineAt(11));
        }
        assertEquals("", Iterables.getLast(shown));
    }
}
