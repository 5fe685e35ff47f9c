package dsim.scenarios.grade;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Notices a program that ends with an error at the instant of its first start, as after a syntax error or a wrong argument. */
final class FailedStart implements TraceSink {

    private final Map<Address, Long> startedAtNanos = new HashMap<>();
    private final Map<Address, String> lastWords = new HashMap<>();
    private Optional<String> reason = Optional.empty();

    @Override
    public void on(TraceEvent event) {
        Address node = event.node();
        if (event.kind() == TraceEvent.Kind.START) {
            startedAtNanos.putIfAbsent(node, event.timeNanos());
        } else if (reason.isPresent() || startedAtNanos.getOrDefault(node, -1L) != event.timeNanos()) {
            return;
        } else if (event.subject() instanceof ProgramObservation.Raised raised) {
            lastWords.put(node, " after " + raised);
        } else if (event.subject() instanceof ProgramObservation.Printed printed) {
            lastWords.put(node, " after the line " + printed);
        } else if (event.subject() instanceof ProgramObservation.Exited exited && exited.status() != 0) {
            reason = Optional.of(
                    node.host() + " exited with status " + exited.status() + lastWords.getOrDefault(node, ""));
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    Optional<String> reason() {
        return reason;
    }
}
