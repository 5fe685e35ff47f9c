package dsim.scenarios.study;

import com.google.common.collect.Iterables;
import dsim.reports.table.Cells;
import dsim.reports.table.Comments;
import dsim.reports.table.TableException;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import dsim.reports.table.TextTable;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.Pseudograph;

/** Reads a graph from a table with an edge in each row, as Gephi, NetworkX and SNAP write it. */
public final class EdgeList {

    private static final String SOURCE = "(source|src|from)(node)?(id)?|node1";
    private static final String TARGET = "(target|dst|dest|destination|to)(node)?(id)?|node2";
    private static final TableKind KIND = new TableKind(row -> row.filled() > 1, SOURCE + "|" + TARGET);
    private static final TableOptions COLUMNS = new TableOptions(true, Optional.empty());
    private static final Pattern SNAP_HEADER =
            Pattern.compile("(?i)[#%]\\s*+(" + SOURCE + ")[\\s,;]++(" + TARGET + ")\\b");
    private static final int HEAD_LINES = 50;

    private EdgeList() {}

    /** Whether a text shows that it is an edge list: by its header, also in a comment, or by NetworkX's attributes. */
    public static boolean isEdgeList(String text) {
        List<String> head = text.lines().limit(HEAD_LINES).toList();
        TextTable table = TextTable.read(String.join("\n", head), KIND, COLUMNS);
        return isNamed(table)
                || head.stream().anyMatch(line -> SNAP_HEADER.matcher(line).lookingAt())
                || !table.hasHeader() && hasAttributes(text);
    }

    private static boolean isNamed(TextTable table) {
        return !table.columnsNamed(SOURCE).isEmpty()
                && !table.columnsNamed(TARGET).isEmpty();
    }

    private static boolean hasAttributes(String text) {
        return text.lines()
                .limit(HEAD_LINES)
                .map(Comments::removed)
                .anyMatch(line -> !withoutAttributes(line).equals(line));
    }

    private static String withoutAttributes(String line) {
        int brace = line.indexOf('{');
        return brace > 0 && line.stripTrailing().endsWith("}") ? line.substring(0, brace - 1) : line;
    }

    /**
     * The degrees of the graph. Without a header, the first two columns are the nodes.
     *
     * @throws TableException if a row is not an edge
     */
    public static GraphDegrees degrees(String text) {
        TextTable table = TextTable.read(
                text.lines().map(EdgeList::withoutAttributes).collect(Collectors.joining("\n")), KIND, COLUMNS);
        boolean isNamed = isNamed(table);
        int source = isNamed ? table.only(table.columnsNamed(SOURCE), "the source", "rename one") : 0;
        int target = isNamed ? table.only(table.columnsNamed(TARGET), "the target", "rename one") : 1;
        int size = hasAttributes(text) ? 2 : TableRow.usualSize(table.sample());
        Graph<String, DefaultEdge> graph = new Pseudograph<>(DefaultEdge.class);
        for (TableRow row : Iterables.skip(table.rows(), !isNamed && startsWithNames(table.sample()) ? 1 : 0)) {
            if (!isNamed && row.cells().size() != size) {
                throw new TableException(
                        row.line(),
                        "expected an edge of " + size + " cells, found "
                                + row.cells().size());
            } else if (Cells.isMissing(row.cell(source)) || Cells.isMissing(row.cell(target))) {
                throw new TableException(row.line(), "an edge needs two nodes");
            }
            Graphs.addEdgeWithVertices(graph, node(row.cell(source)), node(row.cell(target)));
        }
        if (graph.edgeSet().isEmpty()) {
            throw new TableException(1, "the file contains no edges");
        }
        GraphDegrees degrees = GraphDegrees.of(graph);
        return new GraphDegrees(
                degrees.tally(),
                degrees.summary() + "; "
                        + table.summary(List.of(source, target), graph.edgeSet().size()));
    }

    /** The same node may be written with composed or separate accents, and by pandas as 7 or 7.0. */
    private static String node(String cell) {
        return Normalizer.normalize(Cells.withoutPointZero(cell), Normalizer.Form.NFC);
    }

    /** Whether words stand above nodes that are numbers. */
    private static boolean startsWithNames(List<TableRow> rows) {
        return rows.size() > 1
                && !rows.get(0).has(Cells::isNumber)
                && rows.stream().skip(1).allMatch(row -> Cells.isNumber(row.cell(0)) && Cells.isNumber(row.cell(1)));
    }
}
