package dsim.reports.graphfile;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.reports.table.Cells;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import java.util.Collections;
import java.util.List;

/// Reads Cytoscape's simple interaction format. A line has a node alone, or a node, a relation and the nodes that it
/// leads to. In a file with tabs, names may contain spaces.
final class Sif {

    private Sif() {}

    static void read(String text, DegreeCounter graph) {
        Lines.all(text, text.contains("\t") ? "\t" : " ").forEach(line -> {
            if (line.width() == 2) {
                throw new TableException(line.line(), "expected a node, a relation and a node, such as 'a pp b'");
            } else if (line.width() > 0) {
                graph.node(line.cell(0));
                line.cells().stream().skip(2).forEach(target -> graph.edge(line.cell(0), target));
            }
        });
    }

    /// Whether a column has a few words that are no nodes, between two columns that may both have nodes.
    static boolean mayBeRelation(List<TableRow> rows, int column) {
        List<TableRow> triples =
                rows.stream().filter(row -> row.width() > column + 1).toList();
        ImmutableSet<String> before = TableRow.distinct(triples, column - 1);
        ImmutableSet<String> words = TableRow.distinct(triples, column);
        ImmutableSet<String> after = TableRow.distinct(triples, column + 1);
        return words.size() < after.size()
                && words.stream().noneMatch(Cells::isNumber)
                && Collections.disjoint(words, Sets.union(before, after))
                && (!Collections.disjoint(before, after) || after.stream().allMatch(cell -> cell.matches("\\p{L}.*")));
    }
}
