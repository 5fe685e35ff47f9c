package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableMap;
import dsim.document.SpaceTime;

/// Says what the player shows when its page opens.
public final class Opening {

    private Opening() {}

    /// Lets the player stand still at an instant.
    public static SpaceTime at(SpaceTime diagram, long nanos) {
        return with(diagram, "opensAt", nanos);
    }

    /// Lets the player's panel describe a node.
    public static SpaceTime withNode(SpaceTime diagram, String node) {
        return with(diagram, "opensNode", diagram.nodes().indexOf(node));
    }

    private static SpaceTime with(SpaceTime diagram, String key, Object value) {
        return new SpaceTime(
                diagram.title(),
                diagram.caption(),
                diagram.nodes(),
                diagram.kinds(),
                diagram.names(),
                diagram.texts(),
                diagram.spans(),
                diagram.marks(),
                diagram.endNanos(),
                diagram.events(),
                ImmutableMap.<String, Object>builder()
                        .putAll(diagram.scene())
                        .put(key, value)
                        .buildOrThrow());
    }
}
