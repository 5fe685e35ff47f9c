package dsim.scenarios.bench;

import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Measures the parallel speedup of independent runs, as in a sweep over seeds. Uses wall-clock time, so the machine
/// should be idle.
public final class Seeds {

    private static final int ROUNDS = 3;

    private Seeds() {}

    /// Prints the speedup, measured with digests enabled.
    ///
    /// @param args nodes per run, number of threads, seconds of each measurement
    public static void main(String[] args) throws InterruptedException, ExecutionException {
        int size = Integer.parseInt(args[0]);
        int threads = Integer.parseInt(args[1]);
        double seconds = Double.parseDouble(args[2]);
        List<Workload.Execution> runs = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            runs.add(Workload.PHOLD.start(Engine.DSIM_DIGEST, size));
        }
        rate(runs, seconds);
        double best = 0;
        double bestOfOne = 0;
        for (int round = 0; round < ROUNDS; round++) {
            bestOfOne = Math.max(bestOfOne, rate(runs.subList(0, 1), seconds));
            best = Math.max(best, rate(runs, seconds));
        }
        System.out.println(best / bestOfOne);
    }

    /// The total number of operations per second, with one thread per run.
    private static double rate(List<Workload.Execution> runs, double seconds)
            throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newFixedThreadPool(runs.size());
        try {
            long begun = System.nanoTime();
            List<Future<Double>> rates = new ArrayList<>();
            for (Workload.Execution run : runs) {
                rates.add(threads.submit(() -> rate(run, begun, seconds)));
            }
            double all = 0;
            for (Future<Double> rate : rates) {
                all += rate.get();
            }
            return all;
        } finally {
            threads.shutdown();
        }
    }

    private static double rate(Workload.Execution run, long begun, double seconds) {
        long operations = 0;
        double elapsed = 0;
        while (elapsed < seconds) {
            operations += run.advance();
            elapsed = Numbers.inSeconds(System.nanoTime() - begun);
        }
        return operations / elapsed;
    }
}
