package dsim.reports.graph;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.document.GraphDiagram;
import java.util.DoubleSummaryStatistics;
import org.jgrapht.Graph;
import org.jgrapht.alg.drawing.CircularLayoutAlgorithm2D;
import org.jgrapht.alg.drawing.FRLayoutAlgorithm2D;
import org.jgrapht.alg.drawing.model.Box2D;
import org.jgrapht.alg.drawing.model.LayoutModel2D;
import org.jgrapht.alg.drawing.model.MapLayoutModel2D;
import org.jgrapht.alg.drawing.model.Point2D;

/// Places the vertices of a graph by the forces of Fruchterman and Reingold. They start on a circle, so no chance is
/// involved.
public final class GraphLayout {

    private static final int ITERATIONS = 150;
    private static final double SIDE = 1000;

    /// The ideal length of a link, relative to its length if the nodes were spread evenly: short enough to keep the
    /// graph off the border.
    private static final double LINK_LENGTH = 0.3;

    private GraphLayout() {}

    /// The places of a diagram's nodes in an area, by their names. Forces decide only if the diagram gives no places.
    public static ImmutableMap<String, Point2D> of(GraphDiagram diagram, Box2D area) {
        if (diagram.places().isEmpty()) {
            return byForces(DiagramGraphs.whole(diagram), area);
        }
        ImmutableMap.Builder<String, Point2D> places = ImmutableMap.builder();
        for (int node = 0; node < diagram.nodes().size(); node++) {
            GraphDiagram.Place place = diagram.places().get(node);
            places.put(
                    diagram.nodes().get(node).name(),
                    Point2D.of(
                            area.getMinX() + area.getWidth() * place.x(),
                            area.getMinY() + area.getHeight() * place.y()));
        }
        return places.buildOrThrow();
    }

    /// The places, stretched to fill an area.
    private static <V, E> ImmutableMap<V, Point2D> byForces(Graph<V, E> graph, Box2D area) {
        LayoutModel2D<V> model = new MapLayoutModel2D<>(Box2D.of(SIDE, SIDE));
        new CircularLayoutAlgorithm2D<V, E>(SIDE / 4).layout(graph, model);
        FRLayoutAlgorithm2D<V, E> forces = new FRLayoutAlgorithm2D<>(ITERATIONS, LINK_LENGTH);
        forces.setInitializer(model::get);
        forces.layout(graph, model);
        ImmutableMap<V, Point2D> places = Maps.toMap(graph.vertexSet(), model::get);
        DoubleSummaryStatistics x =
                places.values().stream().mapToDouble(Point2D::getX).summaryStatistics();
        DoubleSummaryStatistics y =
                places.values().stream().mapToDouble(Point2D::getY).summaryStatistics();
        return ImmutableMap.copyOf(Maps.transformValues(
                places,
                at -> Point2D.of(
                        area.getMinX() + area.getWidth() * share(at.getX(), x),
                        area.getMinY() + area.getHeight() * share(at.getY(), y))));
    }

    private static double share(double value, DoubleSummaryStatistics range) {
        double width = range.getMax() - range.getMin();
        return width < 1 ? 0.5 : (value - range.getMin()) / width;
    }
}
