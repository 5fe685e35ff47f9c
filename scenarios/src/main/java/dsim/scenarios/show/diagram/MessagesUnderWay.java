package dsim.scenarios.show.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The recorded sends of the messages that have neither arrived nor been dropped. A diagram asks for every message
/// twice, and Guava's multimap would create a view each time.
final class MessagesUnderWay {

    /// For the id of a message, the send of each copy, oldest first. No list is empty.
    private final Map<Long, List<RecordedEvent>> sends = new HashMap<>();

    void add(long message, RecordedEvent send) {
        sends.computeIfAbsent(message, _ -> new ArrayList<>(1)).add(send);
    }

    /// Adds a copy. The network duplicates a message directly after it was sent, so both copies begin at that send.
    void duplicate(long message) {
        List<RecordedEvent> copies = sends.get(message);
        if (copies != null) {
            copies.add(copies.getLast());
        }
    }

    /// Removes the oldest copy of a message, and returns its send; empty if that was not recorded.
    Optional<RecordedEvent> take(long message) {
        List<RecordedEvent> copies = sends.remove(message);
        if (copies == null) {
            return Optional.empty();
        } else if (copies.size() > 1) {
            sends.put(message, new ArrayList<>(copies.subList(1, copies.size())));
        }
        return Optional.of(copies.getFirst());
    }

    void removeIf(Predicate<RecordedEvent> isUnwanted) {
        sends.values().forEach(copies -> copies.removeIf(isUnwanted));
        sends.values().removeIf(List::isEmpty);
    }
}
