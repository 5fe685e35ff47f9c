package dsim.reports.graphfile;

import com.google.common.collect.Iterables;
import dsim.reports.table.Cells;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;

/// The first line of an edge list that may have the numbers of nodes and edges: `5 4`, or `5 5 4` as for a matrix.
record CountsLine(TableRow row) {

    /// Whether the line has that form.
    boolean isPossible() {
        return (row.width() == 2 || (row.width() == 3 && row.cell(0).equals(row.cell(1))))
                && row.cells().stream().limit(row.width()).allMatch(Lines::isWhole);
    }

    /// Whether the line has the counts of the rows below it.
    ///
    /// @param nodesBelow the number of nodes in these rows
    /// @throws TableException if it may as well be an edge
    boolean counts(Iterable<TableRow> below, int nodesBelow) {
        long nodes = Long.parseLong(row.cell(0));
        long edges = Long.parseLong(row.cell(row.width() - 1));
        if (nodesBelow == 0 || nodesBelow > nodes || Iterables.any(below, edge -> exceeds(edge, nodes))) {
            return false;
        }
        long rows = Iterables.size(below);
        boolean isExact = edges == rows || 2 * edges == rows; // an edge may be listed in both directions
        boolean isUnlikeAnEdge = edges > nodes + 1
                || Iterables.all(below, edge -> edge.width() != row.width() || !Lines.isWhole(edge.cell(0)));
        if (isExact != isUnlikeAnEdge) {
            throw new TableException(
                    row.line(),
                    Cells.shown(String.join(" ", row.cells()))
                            + " may be an edge, or the numbers of nodes and edges (" + rows + " follow): put # before"
                            + " these numbers, or the line 'source target' above an edge");
        }
        return isExact;
    }

    private static boolean exceeds(TableRow edge, long nodes) {
        return edge.cells().stream().limit(2).anyMatch(cell -> Lines.isWhole(cell) && Long.parseLong(cell) > nodes);
    }
}
