package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.scenarios.program.ProgramObservation;
import java.util.List;
import java.util.stream.Collectors;

/// Words what the runtimes of both languages report about threads that cannot go on.
///
/// If the program could still free deadlocked threads, for example by an interrupt, dsim reports the deadlock only if
/// it lasts until the end of the run.
///
/// Whenever a check fails, the report shows where threads are still waiting for a lock. There is also a warning if
/// tasks are still queued in a thread pool that has not started any task for one virtual second.
final class StuckThreads {

    private static final int THREADS_MAX = 6;

    private StuckThreads() {}

    /// A deadlock counts as an uncaught exception. The texts are, for each thread of the cycle, its wait and its place.
    static ProgramObservation.Raised deadlock(List<String> texts) {
        List<List<String>> threads = Lists.partition(texts, 2);
        List<String> last = threads.getLast();
        String others = threads.stream()
                .limit(Math.min(threads.size(), THREADS_MAX) - 1L)
                .map(thread -> thread.get(0) + " at " + thread.get(1) + ", ")
                .collect(Collectors.joining());
        return new ProgramObservation.Raised(
                "a deadlock: " + others + (threads.size() > THREADS_MAX ? "..., " : "") + last.get(0),
                last.get(1),
                ImmutableList.copyOf(Lists.transform(threads, thread -> thread.get(1) + "  " + thread.get(0))));
    }

    /// The warning about the queued tasks of a pool, whose workers are at these places.
    static String starved(boolean isCommonPool, long tasks, List<String> places) {
        return (tasks == 1 ? "1 task" : tasks + " tasks") + " never got a worker of "
                + (isCommonPool ? "the common pool, whose size depends on the number of processors" : "a pool")
                + ": its "
                + (places.size() == 1 ? "only worker is" : places.size() + " workers are") + " still at "
                + String.join(" and ", ImmutableSet.copyOf(places));
    }
}
