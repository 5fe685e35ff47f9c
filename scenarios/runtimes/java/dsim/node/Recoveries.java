package dsim.node;

import java.util.ArrayList;
import java.util.List;

/**
 * Remembers the cycles that the program has broken by an interrupt. A program that does so regularly may be inside such a cycle when
 * the run ends, and that is no deadlock.
 */
final class Recoveries {

    /** A thread that waits in a cycle. */
    private static final class Wait {
        final Task task;
        final String place;
        final long since = Clock.stepTime;

        Wait(Task task) {
            this.task = task;
            this.place = StuckThreads.place(task);
        }
    }

    private final List<Wait> waits = new ArrayList<>();
    private final List<String> recoveredPlaces = new ArrayList<>();
    private long longestNanos;

    /** Notes the tasks that are now in cycles which an interrupt could break. All others have recovered. */
    void update(List<Task> suspects) {
        List<Task> added = new ArrayList<>(suspects);
        for (Wait wait : new ArrayList<>(waits)) {
            if (!added.remove(wait.task)) {
                waits.remove(wait);
                longestNanos = Math.max(longestNanos, Clock.stepTime - wait.since);
                if (!recoveredPlaces.contains(wait.place)) {
                    recoveredPlaces.add(wait.place);
                }
            }
        }
        for (Task task : added) {
            waits.add(new Wait(task));
        }
    }

    /** Whether the program has recovered at the same lines before, and this cycle has lasted at most twice as long as any of those. */
    boolean isExpectedFor(List<Task> cycle) {
        for (Wait wait : waits) {
            if (cycle.contains(wait.task) && Clock.stepTime - wait.since > 2 * longestNanos) {
                return false;
            }
        }
        return cycle.stream().allMatch(task -> recoveredPlaces.contains(StuckThreads.place(task)));
    }
}
