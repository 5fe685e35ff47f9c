package dsim.scenarios.run;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.document.Facts;
import dsim.document.Section;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Keeps the last line that each program has printed. Without checks, a short report shows nothing else of their
/// results.
final class LastLines implements StateSink {

    private static final int NODES_MAX = 12;
    private static final int LENGTH_MAX = 160;

    private final Map<Address, String> lines = new HashMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof ProgramObservation.Printed printed
                && !printed.line().isBlank()) {
            lines.put(event.node(), printed.shown());
        }
    }

    Optional<String> of(Address node) {
        return Optional.ofNullable(lines.get(node));
    }

    /// The section for the report, with the nodes in the order of the scenario; empty if no program has printed
    /// anything.
    Optional<Section> section(Scenario scenario) {
        Section facts = new Facts(
                "lastLines",
                lines.size() > NODES_MAX
                        ? "Last lines of " + NODES_MAX + " of " + lines.size() + " nodes"
                        : "Last lines",
                scenario.nodes()
                        .filter(lines::containsKey)
                        .limit(NODES_MAX)
                        .map(node -> new Facts.Fact(
                                node.host(),
                                node.host(),
                                Ascii.truncate(lines.getOrDefault(node, ""), LENGTH_MAX, "...")))
                        .collect(ImmutableList.toImmutableList()));
        return lines.isEmpty() ? Optional.empty() : Optional.of(facts);
    }
}
