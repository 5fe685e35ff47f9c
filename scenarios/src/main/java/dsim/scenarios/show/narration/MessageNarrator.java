package dsim.scenarios.show.narration;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.document.Numbers;
import dsim.document.WordList;
import dsim.network.DropReason;
import dsim.scenarios.run.text.EventText;
import dsim.scenarios.run.trail.MessageText;
import dsim.trace.MessageTypes;
import dsim.trace.Routine;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/// Describes the messages of some nodes. A broadcast gets one sentence, and [Routine] messages are counted after their
/// first sentence.
public final class MessageNarrator {

    private static final int CONTENT_MAX = 100;
    private static final int RECEIVERS_MAX = 8;
    private static final int LOSSES_MAX = 30;

    private record Habit(String type, TraceEvent.Kind kind, String reason) {

        /// A single lost probe can cause a false alarm, so lost messages are routine only if there are very many.
        long told() {
            return kind == TraceEvent.Kind.DROP && !reason.equals(DropReason.DOWN.toString()) ? LOSSES_MAX : 1;
        }
    }

    private final Set<String> nodes;
    private final ObjLongConsumer<String> output;

    /// How many routine messages have got no sentence. A count is negative while further messages get their sentences.
    private final Map<Habit, Long> folded = new LinkedHashMap<>();

    /// The sendings of one message that are not told yet.
    private final List<TraceEvent> broadcast = new ArrayList<>();

    /// Creates a narrator that passes each sentence with its time to the output.
    public MessageNarrator(Set<String> nodes, ObjLongConsumer<String> output) {
        this.nodes = nodes;
        this.output = output;
    }

    /// Receives the next event for which the algorithm has no sentence of its own.
    public void on(TraceEvent event) {
        if (!isOwnMessage(event)) {
            return;
        } else if (continuesBroadcast(event)) {
            broadcast.add(event.copy());
            return;
        }
        flush();
        String node = event.node().host();
        String peer = event.peer().host();
        String type = MessageTypes.nameOf(event.subject());
        if (MessageTypes.contentOf(event.subject()) instanceof Routine
                && folded.compute(
                                new Habit(type, event.kind(), event.reason()),
                                (habit, count) -> (count == null ? -habit.told() : count) + 1)
                        > 0) {
            return;
        }
        switch (event.kind()) {
            case SEND -> broadcast.add(event.copy());
            case DELIVER -> tell(event, node + " receives " + type + " from " + peer);
            case ACTION -> tell(event, node + " receives the request " + type);
            default -> tell(event, type + " from " + node + " to " + peer + " is dropped (" + event.reason() + ")");
        }
    }

    private boolean isOwnMessage(TraceEvent event) {
        return switch (event.kind()) {
            case SEND, DELIVER, ACTION -> nodes.contains(event.node().host());
            case DROP ->
                nodes.contains(event.node().host())
                        || nodes.contains(event.peer().host());
            default -> false;
        };
    }

    private boolean continuesBroadcast(TraceEvent event) {
        if (broadcast.isEmpty() || event.kind() != TraceEvent.Kind.SEND) {
            return false;
        }
        TraceEvent first = broadcast.getFirst();
        return event.timeNanos() == first.timeNanos()
                && event.node().equals(first.node())
                && event.subject().equals(first.subject());
    }

    /// Tells the last sending, which has waited for further receivers. Call this before printing any other sentence.
    public void flush() {
        if (!broadcast.isEmpty()) {
            TraceEvent first = broadcast.getFirst();
            List<String> receivers =
                    Lists.transform(broadcast, sent -> sent.peer().host());
            tell(
                    first,
                    first.node().host() + " sends " + MessageTypes.nameOf(first.subject()) + " to "
                            + WordList.abridged(receivers, RECEIVERS_MAX));
            broadcast.clear();
        }
    }

    private void tell(TraceEvent event, String sentence) {
        String fields = MessageText.withoutBookkeeping(event.subject(), EventText.content(event));
        String content = Ascii.truncate(fields, CONTENT_MAX, "…");
        output.accept(sentence + (content.isEmpty() ? "" : ": " + content), event.timeNanos());
    }

    /// Ends the narration with the numbers of the routine messages that it has left out.
    public void finish(long nanos) {
        flush();
        List<String> counts = new ArrayList<>();
        Maps.filterValues(folded, count -> count > 0)
                .forEach((habit, count) -> counts.add(Numbers.grouped(count) + " " + habit.type()
                        + switch (habit.kind()) {
                            case SEND -> " sent";
                            case DROP -> " dropped (" + habit.reason() + ")";
                            default -> " received";
                        }));
        if (!counts.isEmpty()) {
            output.accept("further routine messages: " + String.join(", ", counts), nanos);
        }
    }
}
