package dsim.scenarios.bench;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/// The workloads of `bench` under JMH. The counter `operations` has their operations per second.
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 4, time = 1)
@Fork(
        value = 2,
        jvmArgsAppend = {"-XX:+UseSerialGC", "-Xmn64m"})
@State(Scope.Thread)
public class SimulationBenchmark {

    @Param({"PHOLD", "FLOOD", "TIMERS"})
    public Workload workload;

    @Param({"1000", "100000"})
    public int size;

    @Param({"BASELINE", "DSIM"})
    public Engine engine;

    private Workload.Execution execution;

    /// A count that JMH divides by the time.
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.OPERATIONS)
    public static class Counter {
        public long operations;
    }

    @Setup
    public void start() {
        execution = workload.start(engine, size);
    }

    @Setup(Level.Invocation)
    public void prepare() {
        execution.prepare();
    }

    @Benchmark
    public void advance(Counter counter) {
        counter.operations += execution.advance();
    }
}
