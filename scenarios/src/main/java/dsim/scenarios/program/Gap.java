package dsim.scenarios.program;

import com.google.common.collect.ImmutableSet;

/// Something that a check would have read, but that dsim has cut or could not place. The report mentions each gap, and
/// a check that depends on the gap does not pass.
///
/// @param facts the kinds of facts that may be missing
/// @param reason the rest of a sentence that begins with the node
/// @param advice a sentence without a full stop
public record Gap(String node, Kind kind, ImmutableSet<WatchRule.Key> facts, String reason, String advice) {

    /// How many characters of a line or a message dsim reads.
    public static final int TEXT_MAX = 1 << 20;

    /// The ways in which evidence is lost.
    public enum Kind {
        /// Facts may be missing. A violation among the other facts still counts.
        MISSING,
        /// A program has exited with an error, so its later facts and lines are missing.
        EXIT,
        /// The end of a line is missing, also for the checks that read lines without rules.
        CUT_LINE,
        /// Other facts may have been misread, so not even a violation is certain.
        MISLEADING
    }

    /// A check that says which gaps concern it.
    public interface Reader {

        boolean dependsOn(Gap gap);

        /// Whether a pass rests on all the evidence. A check that looks for one line does not need the rest once it has
        /// found that line.
        default boolean needsEverything() {
            return true;
        }
    }

    @Override
    public String toString() {
        return node + " " + reason;
    }
}
