package dsim.reports.graphfile;

import com.google.common.base.Ascii;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import java.util.Iterator;

/// Reads a sparse matrix in the Matrix Market format: a banner, a line with the numbers of rows, columns and entries,
/// and a line for each entry. The rows and columns of a matrix that is not square are the two sides of a bipartite
/// graph.
final class MatrixMarket {

    private MatrixMarket() {}

    static void read(String text, DegreeCounter graph) {
        String banner =
                Ascii.toLowerCase(text.stripLeading().lines().findFirst().orElse(""));
        Iterator<TableRow> lines = Lines.filled(text);
        if (banner.contains(" array")) {
            throw new TableException(
                    1, "a dense matrix: save it in coordinate form, as scipy.io.mmwrite does with a coo_array");
        } else if (!lines.hasNext()) {
            return;
        }
        TableRow size = lines.next();
        long rows = Lines.whole(size, 0, "the number of rows");
        long columns = Lines.whole(size, 1, "the number of columns");
        long entries = Lines.whole(size, 2, "the number of entries (--format edgelist reads a file without it)");
        long offset = rows == columns ? 0 : rows;
        graph.declare(size.line(), offset + columns);
        if (rows == columns) {
            graph.directed(banner.contains("general"));
        } else {
            graph.bipartite();
        }
        long found = 0;
        for (; lines.hasNext(); found++) {
            TableRow entry = lines.next();
            long row = Lines.node(entry, 0);
            long column = Lines.node(entry, 1);
            if (row < 1 || row > rows || column < 1 || column > columns) {
                throw new TableException(
                        entry.line(), "expected a row from 1 to " + rows + " and a column from 1 to " + columns);
            }
            graph.edge(entry.line(), row, offset + column);
        }
        if (found != entries) {
            throw new TableException(size.line(), entries + " entries are declared, but the file has " + found);
        }
    }
}
