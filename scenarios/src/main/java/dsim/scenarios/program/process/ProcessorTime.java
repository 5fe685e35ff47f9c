package dsim.scenarios.program.process;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Adds up the processor time of some processes that dsim has started, and of the processes that they start. Thread
/// safe.
public final class ProcessorTime {

    /// The latest reading of each process. It still counts when the process has ended.
    private final Map<ProcessHandle, Duration> readings = new HashMap<>();

    public synchronized void add(ProcessHandle process) {
        readings.putIfAbsent(process, Duration.ZERO);
    }

    /// The time used so far. This reads the system's table of processes, which takes milliseconds.
    public synchronized Duration used() {
        ProcessHandle.current()
                .descendants()
                .filter(child -> child.parent().filter(readings::containsKey).isPresent())
                .forEachOrdered(this::add);
        readings.replaceAll((process, before) -> process.isAlive() ? Comparators.max(before, read(process)) : before);
        return readings.values().stream().reduce(Duration.ZERO, Duration::plus);
    }

    /// The time of the processes plus the time of the calling thread, which runs their simulation.
    public Duration usedWithCurrentThread() {
        return used().plusNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
    }

    /// On macOS, the JDK knows only the time of its own process.
    private static Duration read(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseGet(() -> askPs(process));
    }

    private static Duration askPs(ProcessHandle process) {
        ProcessBuilder ps = new ProcessBuilder("ps", "-o", "time=", "-p", String.valueOf(process.pid()));
        try (InputStream answer = ps.start().getInputStream()) {
            return parse(new String(answer.readAllBytes(), StandardCharsets.US_ASCII));
        } catch (IOException _) {
            return Duration.ZERO; // the process will count as stalled, which gives no verdict
        }
    }

    /// Reads a time of `ps`, such as `1:02.50` or `00:01:02`.
    static Duration parse(String time) {
        double seconds = 0;
        for (String part : Splitter.on(':').trimResults().split(time.replace(',', '.'))) {
            seconds = 60 * seconds + Objects.requireNonNullElse(Doubles.tryParse(part), 0.0);
        }
        return Duration.ofMillis(Math.round(1000 * seconds));
    }
}
