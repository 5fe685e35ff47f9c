package dsim.scenarios.show.diagram;

import dsim.scenarios.run.trail.Trail;
import dsim.trace.Bookkeeping;
import dsim.trace.MessageTypes;
import dsim.trace.Routine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Remembers what the types of a run's messages declare about their display.
final class DeclaredTypes {

    private final Map<String, Object> firstMessages = new HashMap<>();

    void add(String type, Object message) {
        firstMessages.putIfAbsent(type, MessageTypes.contentOf(message));
    }

    /// A type that the trail of a failure shows is never routine.
    boolean isRoutine(String type, List<Trail.Row> trail) {
        return firstMessages.get(type) instanceof Routine
                && trail.stream()
                        .flatMap(row -> row.events().stream())
                        .noneMatch(event -> MessageTypes.nameOf(event.subject()).equals(type));
    }

    List<String> bookkeepingFields(String type) {
        return firstMessages.get(type) instanceof Bookkeeping message ? message.bookkeepingFields() : List.of();
    }
}
