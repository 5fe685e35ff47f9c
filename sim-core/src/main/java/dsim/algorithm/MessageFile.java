package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import java.time.Instant;

/// Messages from a file, as a node would have received them.
///
/// @param arrivals in order of time; at least one
/// @param origin the moment that reports show as time 0
/// @param malformed number of entries of the file that are not messages
public record MessageFile<M>(ImmutableList<Arrival<M>> arrivals, Instant origin, int malformed) {

    /// A message, and when it arrives by the node's clock.
    public record Arrival<M>(Instant at, M message) {}
}
