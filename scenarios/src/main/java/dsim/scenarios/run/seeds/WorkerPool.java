package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Executes independent tasks on several threads. The calling thread supplies tasks and consumes results, so that only
/// the tasks themselves must be thread-safe. Results arrive in any order.
public final class WorkerPool {

    private static final long POLL_MILLIS = 200;

    private WorkerPool() {}

    /// Executes tasks until none is left. If a task throws an exception, running tasks are interrupted, and the
    /// exception is rethrown.
    ///
    /// @param jobs the number of threads; at least 1
    /// @param next supplies the next task; empty if none is available now. It is called again after each result, until
    ///     it is empty while no task is running
    /// @param work executes a task; called from several threads
    /// @param done consumes a result; called from the calling thread
    public static <T, R> void work(int jobs, Supplier<Optional<T>> next, Function<T, R> work, BiConsumer<T, R> done) {
        if (jobs < 1) {
            throw new IllegalArgumentException("number of parallel tasks must be positive: " + jobs);
        }
        work(() -> jobs, next, work, done);
    }

    /// Runs tasks on a number of threads that may change, also while tasks are running.
    public static <T, R> void work(
            IntSupplier jobs, Supplier<Optional<T>> next, Function<T, R> work, BiConsumer<T, R> done) {
        BlockingQueue<Runnable> results = new LinkedBlockingQueue<>();
        @SuppressWarnings("ErroneousThreadPoolConstructorChecker") // the core size is set below
        ThreadPoolExecutor threads =
                new ThreadPoolExecutor(1, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
        try {
            int running = 0;
            while (true) {
                threads.setCorePoolSize(jobs.getAsInt());
                // One task more than threads waits, so that no thread does.
                Optional<T> task = running <= threads.getCorePoolSize() ? next.get() : Optional.empty();
                if (task.isPresent()) {
                    T begun = task.get();
                    threads.execute(() -> results.add(finish(begun, work, done)));
                    running++;
                } else if (running == 0) {
                    return;
                } else {
                    Runnable finished = results.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                    if (finished != null) {
                        finished.run();
                        running--;
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for runs", e);
        } finally {
            threads.shutdownNow();
        }
    }

    /// Executes a list of tasks, and returns the results that are present, in the order of the tasks.
    ///
    /// @param isOver whether to begin no more tasks
    /// @param onDone called after each task, from the calling thread
    public static <T, R> ImmutableList<R> inOrder(
            int jobs, List<T> tasks, BooleanSupplier isOver, Function<T, Optional<R>> work, Runnable onDone) {
        SortedMap<Integer, R> results = new TreeMap<>();
        Iterator<Integer> next = IntStream.range(0, tasks.size()).iterator();
        WorkerPool.<Integer, Optional<R>>work(
                jobs,
                () -> next.hasNext() && !isOver.getAsBoolean() ? Optional.of(next.next()) : Optional.empty(),
                index -> work.apply(tasks.get(index)),
                (index, result) -> {
                    result.ifPresent(each -> results.put(index, each));
                    onDone.run();
                });
        return ImmutableList.copyOf(results.values());
    }

    /// Executes a task, and returns what the calling thread has to do: consume the result, or rethrow the exception.
    private static <T, R> Runnable finish(T task, Function<T, R> work, BiConsumer<T, R> done) {
        try {
            R result = work.apply(task);
            return () -> done.accept(task, result);
        } catch (RuntimeException | Error e) {
            return () -> {
                throw e;
            };
        }
    }
}
