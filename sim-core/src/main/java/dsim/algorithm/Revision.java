package dsim.algorithm;

import com.google.common.collect.ImmutableSet;

/// The correction of a wrong result. Records carry the revisions of their algorithms, so a replay that differs can name
/// the cause.
///
/// @param number 2 for the first correction, 3 for the second, and so on
/// @param correction what is right from this revision on, in one line without a full stop
/// @param results the metrics and checks that are computed differently from the same events; empty if the events change
public record Revision(int number, String correction, ImmutableSet<String> results) {

    /// The number of an algorithm without corrections.
    public static final int FIRST = 1;

    /// Whether a run may have other events, and so another digest, than before.
    public boolean changesEvents() {
        return results.isEmpty();
    }
}
