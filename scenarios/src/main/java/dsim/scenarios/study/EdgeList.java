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
                || isAdjacencyList(text)
                || head.stream().anyMatch(line -> SNAP_HEADER.matcher(line).lookingAt())
                || !table.hasHeader() && hasAttributes(text);
    }

    private static boolean isAdjacencyList(String text) {
        return text.lines().skip(1).limit(1).anyMatch(line -> line.matches("# GMT \\w{3} \\w{3} [ 0-9:]+"));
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
        if (isAdjacencyList(text)) {
            throw new TableException(
                    2, "an adjacency list of NetworkX: save the graph with write_edgelist or write_graphml");
        }
        TextTable table = TextTable.read(
                text.lines().map(EdgeList::withoutAttributes).collect(Collectors.joining("\n")), KIND, COLUMNS);
        if (table.sample().isEmpty()) {
            throw new TableException(1, "the file contains no edges");
        }
        Ends ends = Ends.of(table);
        int size = TableRow.usualSize(table.sample());
        TableRow first = table.sample().get(0);
        boolean mayBeNames = !table.hasHeader() && (first.cell(0).isEmpty() || !first.has(Cells::hasDigit));
        boolean isNamed = isNamed(table);
        GraphDegrees.Counter graph = new GraphDegrees.Counter();
        int rows = 0;
        for (TableRow row : Iterables.skip(table.rows(), mayBeNames ? 1 : 0)) {
            if (!isNamed && row.cells().size() != size) {
                throw new TableException(
                        row.line(),
                        "expected an edge of " + size + " cells, found "
                                + row.cells().size());
            }
            ends.add(row, graph);
            rows++;
        }
        if (mayBeNames && isEdge(table.sample(), ends, graph)) {
            ends.add(first, graph);
            rows++;
        } else if (isNamed && (graph.has(table.name(ends.source())) || graph.has(table.name(ends.target())))) {
            graph.add(table.name(ends.source()), table.name(ends.target())); // nodes called node1 and node2
        }
        GraphDegrees degrees = graph.degrees();
        return new GraphDegrees(
                degrees.tally(), degrees.summary() + "; " + table.summary(List.of(ends.source(), ends.target()), rows));
    }

    /** The columns of the nodes. */
    private record Ends(int source, int target) {

        static Ends of(TextTable table) {
            if (isNamed(table)) {
                return new Ends(
                        table.only(table.columnsNamed(SOURCE), "the source", "rename one"),
                        table.only(table.columnsNamed(TARGET), "the target", "rename one"));
            }
            TableRow first = table.sample().get(0);
            int source = first.width() > 2 && (table.isIndex(0) || first.cell(0).isEmpty()) ? 1 : 0;
            return new Ends(source, source + (first.cell(source + 1).matches("<?--?>?|[\u2192\u2194]") ? 2 : 1));
        }

        void add(TableRow row, GraphDegrees.Counter graph) {
            if (Cells.isMissing(row.cell(source)) || Cells.isMissing(row.cell(target))) {
                throw new TableException(row.line(), "an edge needs two nodes");
            }
            graph.add(node(row.cell(source)), node(row.cell(target)));
        }
    }

    /** The same node may be written with composed or separate accents, and by pandas as 7 or 7.0. */
    private static String node(String cell) {
        return Normalizer.normalize(Cells.withoutPointZero(cell), Normalizer.Form.NFC);
    }

    /**
     * Whether the first row is an edge and not a header.
     *
     * @param others the edges of the other rows
     * @throws TableException if it may be both
     */
    private static boolean isEdge(List<TableRow> rows, Ends ends, GraphDegrees.Counter others) {
        TableRow first = rows.get(0);
        if (rows.size() == 1
                || others.has(node(first.cell(ends.source())))
                || others.has(node(first.cell(ends.target())))) {
            return true;
        } else if (first.cell(0).isEmpty()
                || rows.stream().skip(1).allMatch(row -> Cells.hasDigit(row.cell(ends.source())))) {
            return false;
        }
        throw new TableException(
                first.line(),
                Cells.shown(String.join(" ", first.cells()))
                        + " may be an edge or a header: begin with a line that names the columns source and target");
    }
}
