package dsim.scenarios.diagram;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMap;
import java.io.StringReader;
import java.io.StringWriter;
import org.jgrapht.Graph;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.Pseudograph;
import org.jgrapht.nio.AttributeType;
import org.jgrapht.nio.DefaultAttribute;
import org.jgrapht.nio.ImportException;
import org.jgrapht.nio.graphml.GraphMLExporter;
import org.jgrapht.nio.graphml.GraphMLExporter.AttributeCategory;
import org.jgrapht.nio.graphml.GraphMLImporter;
import org.xml.sax.SAXParseException;

/** Undirected graphs in GraphML, the format that Gephi, NetworkX and igraph share. */
public final class GraphMl {

    private GraphMl() {}

    /** A file whose nodes have a label and their degree. */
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

    /** Whether a text is meant to be GraphML. */
    public static boolean isGraphMl(String text) {
        return text.stripLeading().startsWith("<") && text.contains("<graphml");
    }

    /**
     * Reads all nodes and edges of a file, without their direction.
     *
     * @throws IllegalArgumentException if it is malformed, or has a document type, which could refer to other files
     */
    public static Graph<String, DefaultEdge> read(String text) {
        if (text.contains("<!DOCTYPE")) {
            throw new IllegalArgumentException("a DOCTYPE is not supported: remove it");
        }
        GraphMLImporter<String, DefaultEdge> importer = new GraphMLImporter<>();
        importer.setSchemaValidation(false); // tools add elements of their own
        importer.setVertexFactory(name -> name);
        Graph<String, DefaultEdge> graph = new Pseudograph<>(null, DefaultEdge::new, false);
        try {
            importer.importGraph(graph, new StringReader(text.stripLeading()));
        } catch (ImportException e) {
            Throwable cause = Throwables.getRootCause(e);
            String place = cause instanceof SAXParseException at ? " in line " + at.getLineNumber() : "";
            throw new IllegalArgumentException("invalid GraphML" + place + ": " + cause.getMessage(), e);
        }
        return graph;
    }
}
