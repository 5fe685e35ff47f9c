package dsim.scenarios.show.export;

import com.google.common.collect.ImmutableMap;
import java.io.StringWriter;
import org.jgrapht.Graph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.nio.AttributeType;
import org.jgrapht.nio.DefaultAttribute;
import org.jgrapht.nio.graphml.GraphMLExporter;
import org.jgrapht.nio.graphml.GraphMLExporter.AttributeCategory;

/// Undirected graphs in GraphML, the format that Gephi, NetworkX and igraph share.
public final class GraphMl {

    private GraphMl() {}

    /// A file whose nodes have a label and their degree.
    public static String write(Graph<String, DefaultEdge> graph) {
        GraphMLExporter<String, DefaultEdge> exporter = new GraphMLExporter<>(name -> name);
        exporter.registerAttribute("label", AttributeCategory.NODE, AttributeType.STRING);
        exporter.registerAttribute("degree", AttributeCategory.NODE, AttributeType.INT);
        exporter.setVertexAttributeProvider(name -> ImmutableMap.of(
                "label", DefaultAttribute.createAttribute(name),
                "degree", DefaultAttribute.createAttribute(graph.degreeOf(name))));
        StringWriter text = new StringWriter();
        exporter.exportGraph(graph, text);
        return text.toString();
    }
}
