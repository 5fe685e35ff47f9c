package dsim.reports.graphfile;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableIntArray;
import java.util.Optional;

/// The nodes and edges of a user's graph.
///
/// @param names the names of the nodes: first the whole numbers in ascending order, then the other names in the order
///     of the file. A node without a name has an empty string
/// @param ends two indexes into `names` for each edge, including loops and repeated edges. Directions are lost
/// @param isDirected whether the file declares that its edges have directions
/// @param doubt a warning if the file could also be read as another graph
public record GraphLinks(
        ImmutableList<String> names, ImmutableIntArray ends, boolean isDirected, Optional<String> doubt) {}
