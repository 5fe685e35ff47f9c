package dsim.reports.graphfile;

import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Reads a graph of METIS. The first line is `NODES EDGES [FLAGS [WEIGHTS]]`, and each further line lists the
/// neighbours of one node. The three digits of the flags say whether a line begins with the size of its node, whether
/// its weights follow, and whether each neighbour has a weight.
final class Metis {

    private static final String FLAGGED = "[1-9][0-9]* [1-9][0-9]* 0[01][01]( [0-9]+)?";
    private static final int SAMPLE_LINES = 20_000;
    private static final int MUTUAL_MIN = 5;

    private Metis() {}

    /// Whether a text is such a graph. The format has no mark, so the text must have exactly what its first line
    /// declares.
    static boolean matches(String text) {
        try {
            read(text, new DegreeCounter());
            return true;
        } catch (TableException _) {
            return false;
        }
    }

    /// Whether a text begins as such a graph, although it may be cut or damaged. Either its flags have a leading zero,
    /// or nearly every neighbour that is an earlier node has listed the later node too, which other numbers hardly do.
    static boolean resembles(String text) {
        if (lines(text).limit(1).anyMatch(row -> String.join(" ", row.cells()).matches(FLAGGED))) {
            return true;
        }
        Set<List<Long>> upwards = new HashSet<>();
        int downwards = 0;
        int mutual = 0;
        try {
            Iterator<TableRow> lines = lines(text).limit(SAMPLE_LINES).iterator();
            Header header = Header.of(lines);
            for (long node = 1; node <= header.nodes && lines.hasNext(); node++) {
                for (long neighbour : header.neighbours(lines.next())) {
                    if (neighbour > node && neighbour < SAMPLE_LINES) {
                        upwards.add(List.of(node, neighbour));
                    } else if (neighbour <= node) {
                        downwards++;
                        mutual += upwards.remove(List.of(neighbour, node)) ? 1 : 0;
                    }
                }
            }
        } catch (TableException _) {
            // the lines before the damage decide
        }
        return mutual >= MUTUAL_MIN && 10L * mutual >= 9L * downwards;
    }

    private static Stream<TableRow> lines(String text) {
        return Lines.all(text).dropWhile(row -> row.width() == 0);
    }

    /// The first line.
    ///
    /// @param first the column of the first neighbour in the other lines
    /// @param step the number of columns for each neighbour
    private record Header(int line, long nodes, long edges, long first, long step) {

        static Header of(Iterator<TableRow> lines) {
            if (!lines.hasNext()) {
                throw new TableException(1, "expected the numbers of nodes and edges");
            }
            TableRow row = lines.next();
            long nodes = Lines.whole(row, 0, "the number of nodes");
            long edges = Lines.whole(row, 1, "the number of edges");
            if (row.width() > 4 || edges == 0 || !row.cell(2).matches("[01]{0,3}")) {
                throw new TableException(row.line(), "expected the numbers of nodes and edges, and flags such as 011");
            }
            long flags = row.width() > 2 ? Lines.whole(row, 2, "flags") : 0;
            long weights = row.width() > 3 ? Lines.whole(row, 3, "the number of weights") : 1;
            return new Header(row.line(), nodes, edges, flags / 100 + flags / 10 % 10 * weights, 1 + flags % 10);
        }

        long[] neighbours(TableRow row) {
            return LongStream.iterate(first, column -> column < row.width(), column -> column + step)
                    .map(column -> Lines.node(row, (int) column))
                    .toArray();
        }
    }

    static void read(String text, DegreeCounter graph) {
        Iterator<TableRow> lines = lines(text).iterator();
        Header header = Header.of(lines);
        long edges = header.edges;
        graph.declare(header.line, header.nodes);
        graph.directed(false);
        long node = 0;
        long upwards = 0;
        long downwards = 0;
        while (lines.hasNext()) {
            TableRow line = lines.next();
            node++;
            for (long neighbour : header.neighbours(line)) {
                graph.edge(line.line(), node, neighbour);
                upwards += neighbour > node ? 1 : 0;
                downwards += neighbour < node ? 1 : 0;
            }
        }
        if (upwards != edges || downwards != edges) {
            throw new TableException(
                    header.line(),
                    edges + " edges are declared, each in the lines of both its nodes, but " + upwards
                            + " lead to a later node and " + downwards + " to an earlier one"
                            + (node < header.nodes
                                    ? "; the file ends after " + node + " of " + header.nodes + " nodes"
                                    : ""));
        }
    }
}
