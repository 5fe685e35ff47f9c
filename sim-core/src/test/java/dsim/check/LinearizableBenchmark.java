package dsim.check;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// The time for a verdict on a history with distinct values, 100 clients and 5 % timeouts, in a heap of 512 MB.
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(
        value = 1,
        jvmArgs = {"-Xms512m", "-Xmx512m", "-XX:+UseSerialGC"})
@Warmup(iterations = 4, time = 3)
@Measurement(iterations = 5, time = 3)
public class LinearizableBenchmark {

    @Param({"10000", "100000"})
    public int operations;

    @Param({"false", "true"})
    public boolean hasStaleRead;

    private List<Operation> history = List.of();

    @Setup
    public void draw() {
        List<Operation> correct = new RandomHistory(100, 0, 0.05, false).draw(operations, 1);
        history = hasStaleRead ? RandomHistory.withStaleRead(correct) : correct;
    }

    @Benchmark
    public Verdict decide() {
        return RandomHistory.verdict(history);
    }
}
