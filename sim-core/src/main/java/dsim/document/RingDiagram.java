package dsim.document;

import com.google.common.collect.ImmutableList;

/// Nodes on a circle, links between them, and one route. HTML draws it; other formats leave it out, so a table beside
/// it holds the data.
///
/// @param caption what the reader should notice; may be empty
/// @param nodes clockwise
/// @param links of all nodes, which the legend calls by `linkName`
/// @param linkName such as `finger`
/// @param route the nodes that it passes, by position in `nodes`; may be empty
/// @param routeName such as `lookup`
public record RingDiagram(
        String title,
        String caption,
        ImmutableList<Node> nodes,
        ImmutableList<Link> links,
        String linkName,
        ImmutableList<Integer> route,
        String routeName)
        implements Section {

    /// A place on the circle.
    ///
    /// @param label shown beside it; may be empty
    /// @param turn from 0 at the top clockwise to 1
    /// @param isMember whether it is a node of the ring, or else a place that only matters for the route
    public record Node(String label, double turn, boolean isMember) {}

    /// A link from one node to another, by position.
    public record Link(int from, int to) {}
}
