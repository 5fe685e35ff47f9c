package dsim.scenarios.program;

import com.google.common.collect.ImmutableSet;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.scenarios.model.Group;

/// Describes evidence of a program that a check would have read, but that dsim has cut or could not place.
public final class Gap {

    /// How many characters of a line or a message dsim reads.
    public static final int TEXT_MAX = 1 << 20;

    private Gap() {}

    /// Returns the doubt about a node's evidence.
    ///
    /// @param reason the rest of a sentence that begins with the node
    /// @param advice a sentence without a full stop
    public static Doubt of(
            String node, Doubt.Kind kind, Iterable<? extends Basis> about, String reason, String advice) {
        return new Doubt(kind, ImmutableSet.copyOf(about), Group.address(node), node + " " + reason, advice);
    }
}
