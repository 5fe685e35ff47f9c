package dsim.scenarios.run;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.check.Operation;
import dsim.check.Property;
import dsim.check.Verdict;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Keeps the events that a {@link FailureStory} may need, because a check may find out only at the end when it has failed. */
final class StoryEvents implements TraceSink {

    /** Only the latest lines and changes are kept, so that long runs need no more memory. */
    private static final int KEPT_MAX = 100_000;

    private static final ImmutableSet<TraceEvent.Kind> KINDS = Sets.immutableEnumSet(
            TraceEvent.Kind.OBSERVATION,
            TraceEvent.Kind.START,
            TraceEvent.Kind.RESUME,
            TraceEvent.Kind.FAULT,
            TraceEvent.Kind.FAULT_END);

    private final boolean checksHistory;
    private final List<TraceEvent> history = new ArrayList<>();
    private final Deque<TraceEvent> lines = new ArrayDeque<>();
    private final Deque<TraceEvent> changes = new ArrayDeque<>();

    StoryEvents(Scenario scenario) {
        this.checksHistory = scenario.claims().stream().anyMatch(ExpectationSpec.History.class::isInstance);
    }

    @Override
    public void on(TraceEvent event) {
        Object subject = event.subject();
        if (event.kind() != TraceEvent.Kind.OBSERVATION) {
            boolean isFirstStart = event.kind() == TraceEvent.Kind.START && subject.equals(1);
            if (!isFirstStart) {
                keep(changes, event);
            }
        } else if (checksHistory && subject instanceof Operation) {
            history.add(event.copy());
        } else if (subject instanceof ProgramObservation.Output) {
            keep(lines, event);
        } else if (subject instanceof Property.Event
                || subject instanceof ProgramObservation && !(subject instanceof ProgramObservation.Preempted)) {
            keep(changes, event);
        }
    }

    private static void keep(Deque<TraceEvent> kept, TraceEvent event) {
        if (kept.size() == KEPT_MAX) {
            kept.removeFirst();
        }
        kept.add(event.copy());
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    List<QuotedOperation> quotedBy(Verdict failure) {
        return QuotedOperation.of(failure, history);
    }

    /** The printed and logged lines up to a failure. */
    List<TraceEvent> linesUntil(Verdict failure) {
        return lines.stream()
                .filter(event -> event.timeNanos() <= failure.atNanos())
                .toList();
    }

    /** The facts, restarts, resumptions, and beginnings and ends of faults up to a failure. */
    List<TraceEvent> changesUntil(Verdict failure) {
        return changes.stream()
                .filter(event -> event.timeNanos() <= failure.atNanos())
                .toList();
    }
}
