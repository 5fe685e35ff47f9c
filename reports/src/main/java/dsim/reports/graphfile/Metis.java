package dsim.reports.graphfile;

import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import java.util.Iterator;

/**
 * Reads a graph of METIS. The first line is {@code NODES EDGES [FLAGS [WEIGHTS]]}, and each further line lists the neighbours of one
 * node. The three digits of the flags say whether a line begins with the size of its node, whether its weights follow, and whether
 * each neighbour has a weight.
 */
final class Metis {

    private Metis() {}

    /** Whether a text is such a graph. The format has no mark, so the text must have exactly what its first line declares. */
    static boolean matches(String text) {
        try {
            read(text, new DegreeCounter());
            return true;
        } catch (TableException e) {
            return false;
        }
    }

    static void read(String text, DegreeCounter graph) {
        Iterator<TableRow> lines =
                Lines.all(text).dropWhile(row -> row.width() == 0).iterator();
        if (!lines.hasNext()) {
            throw new TableException(1, "expected the numbers of nodes and edges");
        }
        TableRow header = lines.next();
        long nodes = Lines.whole(header, 0, "the number of nodes");
        long edges = Lines.whole(header, 1, "the number of edges");
        if (header.width() > 4 || edges == 0 || !header.cell(2).matches("[01]{0,3}")) {
            throw new TableException(header.line(), "expected the numbers of nodes and edges, and flags such as 011");
        }
        long flags = header.width() > 2 ? Lines.whole(header, 2, "flags") : 0;
        long weights = header.width() > 3 ? Lines.whole(header, 3, "the number of weights") : 1;
        long first = flags / 100 + flags / 10 % 10 * weights;
        long step = 1 + flags % 10;
        graph.declare(header.line(), nodes);
        graph.directed(false);
        long node = 0;
        long upwards = 0;
        long downwards = 0;
        while (lines.hasNext()) {
            TableRow line = lines.next();
            node++;
            for (long column = first; column < line.width(); column += step) {
                long neighbour = Lines.node(line, (int) column);
                graph.edge(line.line(), node, neighbour);
                upwards += neighbour > node ? 1 : 0;
                downwards += neighbour < node ? 1 : 0;
            }
        }
        if (upwards != edges || downwards != edges) {
            throw new TableException(
                    header.line(),
                    edges + " edges are declared, each in the lines of both its nodes, but " + upwards
                            + " lead to a later node and " + downwards + " to an earlier one");
        }
    }
}
