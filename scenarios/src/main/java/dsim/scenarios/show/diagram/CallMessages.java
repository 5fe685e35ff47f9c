package dsim.scenarios.show.diagram;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Iterables;
import dsim.trace.Call;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedMap;

/// The messages that are on their way through the TCP connections of a live run, by their [Call].
final class CallMessages {

    /// No message to another program is seen to arrive, so the oldest connections and messages are forgotten.
    private static final int DIRECTIONS_MAX = 10_000;

    private static final int MESSAGES_MAX = 1000;

    /// One of the two directions of a connection.
    private record Direction(long call, boolean isToLocalCaller) {

        static Direction leaving(Call end) {
            return new Direction(end.number(), end.caller().isPresent());
        }

        static Direction arrivingAt(Call end) {
            return new Direction(end.number(), end.caller().isEmpty());
        }
    }

    private final SequencedMap<Direction, Queue<TraceEvent>> underWay = new LinkedHashMap<>();

    /// Notes a message that one end has sent.
    void add(Call end, TraceEvent send) {
        underWay.computeIfAbsent(Direction.leaving(end), _ -> EvictingQueue.create(MESSAGES_MAX))
                .add(send);
        if (underWay.size() > DIRECTIONS_MAX) {
            underWay.pollFirstEntry();
        }
    }

    /// Removes the oldest message of a type that is on its way to one end. A wire format may round or omit fields, so
    /// the contents are not compared.
    Optional<TraceEvent> take(Call end, Class<?> type) {
        Queue<TraceEvent> waiting = underWay.get(Direction.arrivingAt(end));
        if (waiting == null) {
            return Optional.empty();
        }
        Optional<TraceEvent> oldest =
                waiting.stream().filter(send -> type.isInstance(send.subject())).findFirst();
        oldest.ifPresent(waiting::remove);
        if (waiting.isEmpty()) {
            underWay.remove(Direction.arrivingAt(end));
        }
        return oldest;
    }

    /// Removes the message that one end has just sent.
    TraceEvent takeLastFrom(Call end) {
        Queue<TraceEvent> waiting = Objects.requireNonNull(underWay.get(Direction.leaving(end)));
        TraceEvent last = Objects.requireNonNull(Iterables.getLast(waiting));
        waiting.remove(last);
        return last;
    }

    /// Removes all messages that one end has sent.
    List<TraceEvent> takeAllFrom(Call end) {
        Queue<TraceEvent> waiting = underWay.remove(Direction.leaving(end));
        return waiting == null ? List.of() : waiting.stream().toList();
    }
}
