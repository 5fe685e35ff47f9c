package dsim.scenarios.hunt;

import dsim.document.Status;
import dsim.scenarios.run.CauseFinder;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.trail.Causes;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Optional;

/** The listener that makes a run {@linkplain CauseSearch search for its causes}. A repetition of that run gets the same causes without a search. */
public final class Investigation implements CauseFinder {

    private Optional<Causes> causes = Optional.empty();

    @Override
    public Optional<Causes> causesOf(RunResult run, List<? extends TraceSink> listeners) {
        causes = causes.or(() -> Symptom.of(run).map(symptom -> new CauseSearch(run, symptom, listeners).causes()));
        return causes;
    }

    /** Whether the run has failed, and has suspects that only {@code hunt} can sort out. */
    public boolean needsHunt(RunResult run) {
        return run.outcome() == Status.FAIL
                && causes.filter(found ->
                                found.enough().isEmpty() && !found.others().isEmpty())
                        .isPresent();
    }
}
