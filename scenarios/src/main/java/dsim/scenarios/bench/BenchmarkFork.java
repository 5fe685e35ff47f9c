package dsim.scenarios.bench;

/// Measures one workload on one engine, as the main class of a new process: CPU time per operation after warm-up,
/// including garbage collection, of the fastest round. Other programs on the machine make rounds slower, never faster.
public final class BenchmarkFork {

    /// The measurement lasts until the two fastest rounds differ by at most this share.
    private static final double AGREEMENT = 0.05;

    private static final int ROUNDS_MIN = 4;
    private static final int ROUNDS_MAX = 10;

    /// The minimum duration of the warm-up, relative to the duration of a round.
    private static final int WARM_UP = 3;

    private BenchmarkFork() {}

    /// Prints a [Sample].
    ///
    /// @param args workload, engine, size, operations of a round (0: as many as fit into the time), seconds of a round
    public static void main(String[] args) {
        Workload.Execution execution =
                Workload.valueOf(args[0]).start(Engine.valueOf(args[1]), Integer.parseInt(args[2]));
        double seconds = Double.parseDouble(args[4]);
        round(execution, 1, WARM_UP * seconds); // the compiler needs some seconds
        long operations = Long.parseLong(args[3]);
        Sample fastest = round(execution, operations, operations == 0 ? seconds : 0);
        double second = Double.POSITIVE_INFINITY;
        for (int i = 1; i < ROUNDS_MIN || (i < ROUNDS_MAX && !fastest.isSettled()); i++) {
            Sample next = round(execution, fastest.operations(), 0);
            second = Math.min(second, Math.max(next.nanos(), fastest.nanos()));
            fastest = next.nanos() < fastest.nanos() ? next : fastest;
            fastest = fastest.settled(second <= (1 + AGREEMENT) * fastest.nanos());
        }
        System.out.println(fastest.text());
    }

    /// Executes at least that many operations, for at least that long.
    private static Sample round(Workload.Execution execution, long operationsMin, double seconds) {
        long operations = 0;
        long nanos = 0;
        long collection = execution.collectionNanos();
        long kernel = execution.kernelNanos();
        long all = execution.cpuNanos();
        while (operations < operationsMin || nanos < seconds * 1e9) {
            execution.prepare();
            long begun = execution.cpuNanos();
            operations += execution.advance();
            nanos += execution.cpuNanos() - begun;
        }
        all = execution.cpuNanos() - all;
        return new Sample(
                operations,
                (double) nanos / operations,
                (double) (execution.collectionNanos() - collection) / all,
                (double) (execution.kernelNanos() - kernel) / all,
                false);
    }
}
