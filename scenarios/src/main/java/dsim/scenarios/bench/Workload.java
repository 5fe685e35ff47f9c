package dsim.scenarios.bench;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import java.util.function.BiFunction;

/// The workloads of the benchmark. For the results, see `docs/performance.md` of this module.
public enum Workload {

    /// N pending events; each removed event schedules a new one after an exponential time.
    HOLD("hold", false, Hold::new, 1_000, 100_000, 1_000_000),

    /// N actors, 4N messages in flight; each receiver sends one to a random node; 1 % loss.
    PHOLD("delivered message", true, Phold::start, 1_000, 100_000, 1_000_000),

    /// N nodes, random graph of degree 8, 10 rumours, each forwarded to all neighbours once.
    FLOOD("delivered message", false, Flood::new, 10_000, 100_000),

    /// N nodes, each with a periodic timer and a timeout that is cancelled and set again each time.
    TIMERS("period", false, Timers::start, 1_000, 100_000),

    /// N clients of one server, each with a connection; messages are encoded to bytes and decoded.
    STREAM("delivered message", true, Streams::encoded, 1_000),
    /// Like [#STREAM], but the messages are passed as objects, as in most scenarios.
    STREAM_UNENCODED("delivered message", true, Streams::unencoded, 1_000),

    /// 'run' of an election among N nodes whose leader crashes; for N = 10,000, of gossip-ten-thousand.
    RUN("run", false, CommandCalls::run, 1_024, 10_000),

    /// 'sweep' of an election among five nodes with N seeds.
    SWEEP("run", false, CommandCalls::sweep, 1_000),

    /// 'run' of the Python example 'bully' for N seconds, without faults.
    PYTHON_RUN("run", false, CommandCalls::pythonRun, 1_000),

    /// 'hunt' of that example with N seeds, without shrinking.
    PYTHON_HUNT("run", false, CommandCalls::pythonHunt, 200),

    /// 'hunt' of that example with N seeds from 30 on, of which the third fails, with shrinking.
    PYTHON_SHRINK("hunt", false, CommandCalls::pythonShrink, 6),

    /// 'grade' of N students who have handed in that example, with 20 seeds each.
    PYTHON_GRADE("student", false, CommandCalls::pythonGrade, 30),

    /// 'run' of a Python program with N threads, each of which polls the clock for 0.8 s.
    PYTHON_SPIN("run", false, CommandCalls::pythonSpin, 20),

    /// 'hunt' of the Java example with N seeds, without shrinking.
    JAVA_HUNT("run", false, CommandCalls::javaHunt, 10),

    /// N currencies, 50 quotes per datagram, a search after each; the baseline is JGraphT's Bellman-Ford.
    ARBITRAGE("quote", false, ArbitrageStream::incremental, 5, 20, 150),
    /// Like [#ARBITRAGE], but dsim also searches with Bellman–Ford.
    BELLMAN_FORD("quote", false, ArbitrageStream::bellmanFord, 5, 20, 150);

    /// A running workload.
    interface Execution {

        /// Prepares the next step outside the measurement.
        default void prepare() {}

        /// Executes some operations and returns their number.
        long advance();

        /// The processor time used so far, in nanoseconds.
        default long cpuNanos() {
            return ProcessTimes.total();
        }

        /// The part of it that was spent on garbage collection.
        default long collectionNanos() {
            return ProcessTimes.collection();
        }

        /// The part of it that was spent in the kernel.
        default long kernelNanos() {
            return ProcessTimes.kernel();
        }
    }

    private final String operation;
    private final boolean hasDigest;
    private final ImmutableList<Integer> sizes;

    @SuppressWarnings("ImmutableEnumChecker") // constructors hold nothing
    private final BiFunction<Engine, Integer, Execution> start;

    Workload(String operation, boolean hasDigest, BiFunction<Engine, Integer, Execution> start, Integer... sizes) {
        this.operation = operation;
        this.hasDigest = hasDigest;
        this.sizes = ImmutableList.copyOf(sizes);
        this.start = start;
    }

    /// The name on the command line.
    public String word() {
        return Ascii.toLowerCase(name()).replace('_', '-');
    }

    /// The unit of work that is counted.
    public String operation() {
        return operation;
    }

    /// The engines that support the workload; the baseline is first.
    public ImmutableList<Engine> engines() {
        return hasDigest ? ImmutableList.copyOf(Engine.values()) : ImmutableList.of(Engine.BASELINE, Engine.DSIM);
    }

    /// The default sizes N.
    public ImmutableList<Integer> sizes() {
        return sizes;
    }

    /// Whether the workload supports a size: a detector has 2 to 256 currencies, and [#PYTHON_RUN] needs 10 s.
    public boolean isPossible(int size) {
        if (this == PYTHON_RUN) {
            return size >= 10;
        }
        return (this != ARBITRAGE && this != BELLMAN_FORD) || (size >= 2 && size <= 256);
    }

    /// Whether it consists of commands. Their baseline is another build of the program.
    boolean isCommand() {
        return this == RUN || this == SWEEP || runsPrograms();
    }

    /// Whether the workload starts Python or Java programs. If so, it is measured only if the user names it.
    public boolean runsPrograms() {
        return name().startsWith("PYTHON") || this == JAVA_HUNT;
    }

    Execution start(Engine engine, int size) {
        return start.apply(engine, size);
    }
}
