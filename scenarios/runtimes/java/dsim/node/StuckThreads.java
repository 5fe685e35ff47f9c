package dsim.node;

import static dsim.node.Hook.Place.ENTRY;
import static dsim.node.Hook.Place.RETURN;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Delayed;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;

/** Reports deadlocks, the threads that still wait for a lock at the end, and the pools whose tasks get no worker. */
public final class StuckThreads {

    /** A pool is stuck if no worker has begun a task for so long. */
    private static final long STARVED_NANOS = 1_000_000_000;

    private static final Recoveries RECOVERIES = new Recoveries();

    private static boolean isOn;

    /** The tasks of the cycles that an interrupt could still break. */
    private static List<Task> suspects = new ArrayList<>();

    /** Whether the program has ever broken such a cycle. In edition 4, this excuses all later ones. */
    private static boolean recovers;

    private StuckThreads() {}

    public static void start() {
        isOn = true;
    }

    /** Called when all threads wait. */
    public static void onIdle() {
        if (isOn && (!suspects.isEmpty() || isAnyBlocked())) {
            reportDeadlocks(false);
        }
    }

    private static boolean isAnyBlocked() {
        for (Task task : Scheduler.TASKS) {
            if (!task.isDeadlocked && Waits.isBlocked(task)) {
                return true;
            }
        }
        return false;
    }

    /** Called at the end of the run or of the process. */
    public static void onEnd() {
        if (isOn) {
            reportDeadlocks(true);
            List<Object> pools = new ArrayList<>();
            for (Task task : Scheduler.TASKS) {
                if (Waits.isBlocked(task) && !task.isDeadlocked) {
                    Channel.send("blocked", Reports.portable(name(task)), Reports.portable(place(task)));
                }
                if (task.pool != null && !pools.contains(task.pool)) {
                    pools.add(task.pool);
                    reportIfStarved(task.pool);
                }
            }
        }
    }

    private static void reportDeadlocks(boolean isFinal) {
        List<Task> undecided = new ArrayList<>();
        for (List<Task> cycle : Cycles.find(task -> task.isDeadlocked ? new ArrayList<>() : Waits.awaitedBy(task))) {
            if ((isFinal && !mayRecover(cycle)) || cycle.stream().noneMatch(Waits::isInterruptible)) {
                report(cycle);
            } else {
                undecided.addAll(cycle);
            }
        }
        recovers |= !undecided.containsAll(suspects);
        suspects = undecided;
        if (Edition.has(Behaviour.RECOVERABLE_DEADLOCKS)) {
            RECOVERIES.update(suspects);
        }
    }

    private static boolean mayRecover(List<Task> cycle) {
        return Edition.has(Behaviour.RECOVERABLE_DEADLOCKS) ? RECOVERIES.isExpectedFor(cycle) : recovers;
    }

    private static void report(List<Task> cycle) {
        List<String> words = new ArrayList<>();
        for (int i = 0; i < cycle.size(); i++) {
            Task task = cycle.get(i);
            task.isDeadlocked = true;
            String awaited = cycle.size() == 1 ? "itself" : name(cycle.get((i + 1) % cycle.size()));
            words.add(Reports.portable(name(task) + " waits for " + awaited));
            words.add(Reports.portable(place(task)));
        }
        Channel.send("deadlock", words.toArray());
    }

    private static String name(Task task) {
        Thread thread = requireNonNull(task.thread);
        if (thread.getName().isEmpty() && Edition.has(Behaviour.UNNAMED_THREADS_BY_ID)) {
            return (thread.isVirtual() ? "virtual thread #" : "thread #") + thread.threadId();
        }
        return "'" + thread.getName() + "'";
    }

    static String place(Task task) {
        return Reports.placeOrLibrary(requireNonNull(task.thread).getStackTrace());
    }

    @Hook(at = RETURN, of = "java/util/concurrent/ThreadPoolExecutor.getTask", withThis = true)
    public static void onTaskTaken(Object pool) {
        Scheduler.current.pool = pool;
        Scheduler.current.busySince = Clock.stepTime;
    }

    @Hook(at = ENTRY, of = "java/util/concurrent/ThreadPoolExecutor.runWorker", withThis = true)
    public static void onFirstTask(Object pool) {
        onTaskTaken(pool);
    }

    @Hook(at = ENTRY, of = "java/util/concurrent/ForkJoinTask.doExec")
    public static void onForkJoinTask() {
        if (Thread.currentThread() instanceof ForkJoinWorkerThread worker) {
            onTaskTaken(worker.getPool());
        }
    }

    @SuppressWarnings("ReferenceEquality") // a pool is compared without calling the program's equals
    private static void reportIfStarved(Object pool) {
        List<String> words = new ArrayList<>();
        for (Task worker : Scheduler.TASKS) {
            if (worker.pool == pool) {
                if (Clock.stepTime - worker.busySince < STARVED_NANOS || worker.isReady()) {
                    return;
                }
                words.add(Reports.portable(place(worker)));
            }
        }
        long queued = pool instanceof ForkJoinPool tasks
                ? tasks.getQueuedSubmissionCount() + tasks.getQueuedTaskCount()
                : ((ThreadPoolExecutor) pool)
                        .getQueue().stream().filter(StuckThreads::isDue).count();
        if (queued > 0) {
            words.add(0, String.valueOf(queued));
            words.add(0, pool == ForkJoinPool.commonPool() ? "common" : "own");
            Channel.send("starved", words.toArray());
        }
    }

    private static boolean isDue(Runnable task) {
        return !(task instanceof Future<?> future && future.isCancelled())
                && !(task instanceof Delayed later && later.getDelay(NANOSECONDS) > -STARVED_NANOS);
    }
}
