package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;

/// The data of a space-time diagram: a row for each node, time runs to the right, an arrow for each message. HTML draws
/// it; other formats leave it out.
///
/// @param caption what the reader should notice, and what is left out; may be empty
/// @param nodes from top to bottom
/// @param kinds of events, such as `send`
/// @param names of message types, and reasons why messages were dropped
/// @param texts the contents of messages, timers and observations
/// @param endNanos when the run ended
/// @param events in the order in which they happened, as named columns of varints; these refer to the lists above by
///     position
/// @param scene what the player above the diagram needs, as maps, lists, strings and numbers; empty: there is no player
public record SpaceTime(
        String title,
        String caption,
        ImmutableList<String> nodes,
        ImmutableList<String> kinds,
        ImmutableList<String> names,
        ImmutableList<String> texts,
        ImmutableList<Span> spans,
        ImmutableList<Mark> marks,
        long endNanos,
        ImmutableMap<String, byte[]> events,
        ImmutableMap<String, Object> scene)
        implements Section {

    /// A state that lasts, such as a role or a fault.
    ///
    /// @param node whose state it is; empty: it concerns the whole run
    public record Span(String node, long fromNanos, long toNanos, String label) {}

    /// An instant that the reader should find, such as a failed check. The diagram opens at the first failure.
    ///
    /// @param event the position of the event that explains it; -1 if there is none
    /// @param text an explanation
    public record Mark(long atNanos, int event, boolean isFailure, String label, String text) {}

    /// Returns this diagram without a player, with another title, and a mark before all others.
    public SpaceTime with(String heading, Mark first) {
        return new SpaceTime(
                heading,
                caption,
                nodes,
                kinds,
                names,
                texts,
                spans,
                ImmutableList.<Mark>builder().add(first).addAll(marks).build(),
                endNanos,
                events,
                ImmutableMap.of());
    }
}
