package dsim.document;

import com.google.common.collect.ImmutableList;

/// The data of a chart with two axes.
///
/// @param key see [Section#key]
/// @param title see [Section#title]
/// @param description the content in words, for screen readers
/// @param caption what the reader should notice; may be empty
/// @param x the horizontal axis
/// @param y the vertical axis
/// @param series drawn in this order
/// @param rules labelled straight lines
public record Chart(
        String key,
        String title,
        String description,
        String caption,
        Axis x,
        Axis y,
        ImmutableList<Series> series,
        ImmutableList<Rule> rules)
        implements Section {

    /// A straight line across a chart: where something begins, or what is expected.
    ///
    /// @param isVertical whether it marks a value of x, not of y
    /// @param at the value
    /// @param label shown at its end
    public record Rule(boolean isVertical, double at, String label) {}

    /// A chart without series.
    public static Builder titled(String key, String title, Axis x, Axis y) {
        return new Builder(key, title, x, y);
    }

    /// Collects the parts of a chart.
    public static final class Builder {

        private final String key;
        private final String title;
        private final Axis x;
        private final Axis y;
        private String description;
        private String caption = "";
        private final ImmutableList.Builder<Series> series = ImmutableList.builder();
        private final ImmutableList.Builder<Rule> rules = ImmutableList.builder();

        private Builder(String key, String title, Axis x, Axis y) {
            this.key = key;
            this.title = title;
            this.description = y.label() + " over " + x.label();
            this.x = x;
            this.y = y;
        }

        /// Describes the chart for those who cannot see it; by default the axes are named.
        public Builder describedAs(String words) {
            description = words;
            return this;
        }

        /// Sets what the reader should notice.
        public Builder caption(String words) {
            caption = words;
            return this;
        }

        /// Adds a series, drawn over those before it.
        public Builder with(Series added) {
            series.add(added);
            return this;
        }

        /// Adds a vertical line at a value of x.
        public Builder at(double value, String label) {
            rules.add(new Rule(true, value, label));
            return this;
        }

        /// Adds a horizontal line at a value of y. A line that would flatten the data is only named in the legend.
        public Builder level(double value, String label) {
            rules.add(new Rule(false, value, label));
            return this;
        }

        public Chart build() {
            return new Chart(key, title, description, caption, x, y, series.build(), rules.build());
        }
    }
}
