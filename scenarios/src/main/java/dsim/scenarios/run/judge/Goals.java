package dsim.scenarios.run.judge;

import dsim.algorithm.CheckDefinition.Trait;
import dsim.check.Condition;
import dsim.scenarios.model.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The conditions of a run's `eventually` and `finally` checks, which decide whether the run needs more time.
public final class Goals {
    private final List<Condition> conditions = new ArrayList<>();
    private final List<Long> notedProgress = new ArrayList<>();

    private boolean areRechecked;

    void add(Check<?> check, Condition condition) {
        areRechecked |= check.definition().has(Trait.RECHECKED);
        conditions.add(condition);
    }

    public boolean areReached() {
        return conditions.stream().allMatch(Condition::holds);
    }

    /// Whether an extended run is judged only one period after its first success.
    public boolean areRechecked() {
        return areRechecked;
    }

    public boolean expectMoreWork() {
        return conditions.stream().anyMatch(Condition::expectsMoreWork);
    }

    /// Notes how far the nodes have come. Only the first call counts.
    public void noteProgress() {
        if (notedProgress.isEmpty()) {
            conditions.forEach(goal -> notedProgress.add(goal.progress()));
        }
    }

    /// Whether some goals are open, and the nodes have come closer to each open goal since their progress was noted.
    public boolean areComingCloser() {
        return !notedProgress.isEmpty()
                && !areReached()
                && IntStream.range(0, conditions.size())
                        .allMatch(i ->
                                conditions.get(i).holds() || conditions.get(i).progress() > notedProgress.get(i));
    }
}
