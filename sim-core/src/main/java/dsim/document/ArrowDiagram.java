package dsim.document;

import com.google.common.collect.ImmutableList;

/** A small space-time diagram for a file. A page shows a {@link SpaceTime} instead. */
public record ArrowDiagram(
        String title, ImmutableList<String> lanes, ImmutableList<Arrow> arrows, ImmutableList<Outage> outages)
        implements Section {

    /** A message between two lanes. */
    public record Arrow(String type, String from, String to, long sentNanos, long endNanos, Fate fate) {

        /** What has become of a message. It is unseen if the run has ended first, or if it went to another process. */
        public enum Fate {
            ARRIVED,
            LOST,
            UNSEEN
        }
    }

    /** A period in which the node of a lane is down or paused. */
    public record Outage(String lane, long fromNanos, long toNanos) {}

    @Override
    public String key() {
        return "";
    }
}
