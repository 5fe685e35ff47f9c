package dsim.scenarios.run;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Answer;
import dsim.document.Facts;
import dsim.document.Section;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps the last line that each program has printed. Without checks, a short report shows nothing else of their results. */
final class LastLines implements TraceSink {

    private static final int NODES_MAX = 12;
    private static final int LENGTH_MAX = 160;

    private final SortedMap<Address, String> lines = new TreeMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof ProgramObservation.Printed printed
                && !printed.line().isBlank()) {
            lines.put(event.node(), printed.shown());
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    /** The sections for the report; none if no program has printed anything. */
    ImmutableList<Section> sections() {
        Section facts = new Facts(
                "lastLines",
                lines.size() > NODES_MAX
                        ? "Last lines of " + NODES_MAX + " of " + lines.size() + " nodes"
                        : "Last lines",
                lines.entrySet().stream()
                        .limit(NODES_MAX)
                        .map(last -> new Facts.Fact(
                                last.getKey().host(),
                                last.getKey().host(),
                                Ascii.truncate(last.getValue(), LENGTH_MAX, "...")))
                        .collect(ImmutableList.toImmutableList()));
        return lines.isEmpty()
                ? ImmutableList.of()
                : ImmutableList.of(facts, Answer.of().showing(facts));
    }
}
