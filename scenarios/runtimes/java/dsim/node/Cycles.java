package dsim.node;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Finds tasks that wait for each other, by a depth-first search. */
final class Cycles {

    private final Function<Task, List<Task>> awaitedBy;
    private final List<Task> path = new ArrayList<>();
    private final List<List<Task>> found = new ArrayList<>();

    private Cycles(Function<Task, List<Task>> awaitedBy) {
        this.awaitedBy = awaitedBy;
    }

    /**
     * Finds the cycles of waiting tasks. In each cycle, a task waits for the next one, and the last for the first. Of cycles that
     * overlap, some may be left out.
     */
    static List<List<Task>> find(Function<Task, List<Task>> awaitedBy) {
        Cycles search = new Cycles(awaitedBy);
        for (Task task : Scheduler.TASKS) {
            search.visit(task);
        }
        return search.found;
    }

    private void visit(Task task) {
        if (task.visitedBy != this) {
            task.visitedBy = this;
            path.add(task);
            for (Task next : awaitedBy.apply(task)) {
                visit(next);
            }
            path.remove(path.size() - 1);
        } else if (path.contains(task)) {
            found.add(new ArrayList<>(path.subList(path.indexOf(task), path.size())));
        }
    }
}
