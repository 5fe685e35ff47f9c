package dsim.document;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;

/// The data of a timeline: a lane for each node, spans for states, marks for what happens at an instant.
///
/// @param caption what the reader should notice; may be empty
/// @param axis of time
/// @param lanes from top to bottom
public record Timeline(
        String key,
        String title,
        String caption,
        Axis axis,
        ImmutableList<String> lanes,
        ImmutableList<Span> spans,
        ImmutableList<Mark> marks)
        implements Section {

    /// The name of the lane that shows the faults.
    public static final String FAULTS = "faults";

    /// A state that lasts.
    ///
    /// @param kind of state, as the legend names it
    public record Span(String lane, double from, double to, String kind) {}

    /// A labelled instant on a timeline.
    ///
    /// @param kind of what happens, as the legend names it
    public record Mark(String lane, double at, String kind) {}

    /// An empty timeline.
    public static Builder titled(String key, String title, Axis axis) {
        return new Builder(key, title, axis);
    }

    public static final class Builder {

        private final String key;
        private final String title;
        private final Axis axis;
        private String caption = "";
        private final ImmutableSet.Builder<String> lanes = ImmutableSet.builder();
        private final ImmutableList.Builder<Span> spans = ImmutableList.builder();
        private final ImmutableList.Builder<Mark> marks = ImmutableList.builder();

        private Builder(String key, String title, Axis axis) {
            this.key = key;
            this.title = title;
            this.axis = axis;
        }

        /// Sets what the reader should notice.
        public Builder caption(String words) {
            caption = words;
            return this;
        }

        /// Adds a lane below the others. Spans and marks add theirs.
        public Builder lane(String lane) {
            lanes.add(lane);
            return this;
        }

        /// Adds a state that lasts.
        public Builder span(String lane, double from, double to, String kind) {
            lanes.add(lane);
            spans.add(new Span(lane, from, to, kind));
            return this;
        }

        /// Adds an instant.
        public Builder mark(String lane, double at, String kind) {
            lanes.add(lane);
            marks.add(new Mark(lane, at, kind));
            return this;
        }

        public Timeline build() {
            return new Timeline(key, title, caption, axis, lanes.build().asList(), spans.build(), marks.build());
        }
    }
}
