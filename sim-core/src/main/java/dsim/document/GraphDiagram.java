package dsim.document;

import com.google.common.primitives.ImmutableIntArray;
import java.util.List;

/// An undirected graph, such as an overlay. HTML draws it if it is small enough, and `export --format overlay` writes
/// it; other formats leave it out.
///
/// @param title see [Section#title]
/// @param nodes may be a view that creates its elements on demand
/// @param places where each node is drawn; if empty, forces between the nodes decide
public record GraphDiagram(String title, List<Node> nodes, List<Place> places) implements Section {

    /// A graph whose nodes have no fixed places.
    public GraphDiagram(String title, List<Node> nodes) {
        this(title, nodes, List.of());
    }

    /// A point in the drawing, from 0 at the left and at the top, to 1 at the right and at the bottom.
    public record Place(double x, double y) {}

    /// The state of a node in the graph.
    public enum State {
        ALIVE,
        /// The links of such a node are the last ones that it had.
        DEAD,
        /// The node belongs to another process, so only some of its links are known.
        REMOTE
    }

    /// A node.
    ///
    /// @param name unique within the graph
    /// @param neighbours by position; it is enough if one end lists a link
    public record Node(String name, State state, ImmutableIntArray neighbours) {}
}
