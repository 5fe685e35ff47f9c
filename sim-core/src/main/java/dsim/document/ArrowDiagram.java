package dsim.document;

import com.google.common.collect.ImmutableList;

/// A small space-time diagram for a file. A page shows a [SpaceTime] instead.
public record ArrowDiagram(
        String title, ImmutableList<String> lanes, ImmutableList<Arrow> arrows, ImmutableList<Outage> outages)
        implements Section {

    /// A message between two lanes.
    public record Arrow(String type, String from, String to, long sentNanos, long endNanos, Fate fate) {

        /// The fate of a message. The fate is unseen if the run ended first, or the receiver is another process.
        public enum Fate {
            ARRIVED,
            LOST,
            UNSEEN
        }
    }

    /// A period in which the node of a lane is down or paused.
    public record Outage(String lane, long fromNanos, long toNanos) {}
}
