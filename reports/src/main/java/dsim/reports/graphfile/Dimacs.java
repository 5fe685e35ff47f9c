package dsim.reports.graphfile;

import dsim.reports.table.TableException;
import java.io.LineNumberReader;
import java.io.StringReader;
import java.util.stream.Collectors;
import org.jgrapht.nio.ImportException;
import org.jgrapht.nio.dimacs.DIMACSEventDrivenImporter;

/// Reads DIMACS with JGraphT's importer.
final class Dimacs {

    private Dimacs() {}

    /// The importer skips indented lines, and the edges without a letter that the PACE challenges have.
    static void read(String text, DegreeCounter graph) {
        String plain = text.lines().map(line -> plainLine(line.strip()) + "\n").collect(Collectors.joining());
        graph.directed(plain.contains("\na "));
        LineNumberReader lines = new LineNumberReader(new StringReader(plain + "end"));
        DIMACSEventDrivenImporter importer =
                new DIMACSEventDrivenImporter().zeroBasedNumbering(false).renumberVertices(false);
        importer.addVertexCountConsumer(count -> graph.declare(lines.getLineNumber(), count));
        importer.addEdgeConsumer(edge -> graph.edge(lines.getLineNumber(), edge.getFirst(), edge.getSecond()));
        try {
            importer.importInput(lines);
        } catch (ImportException _) {
            throw new TableException(
                    lines.getLineNumber(), "expected a line such as 'p edge 5 4', and then edges such as 'e 1 2'");
        }
        refuseCutFile(text, graph.edges());
    }

    /// Makes an empty line a comment, and a bare pair of numbers an edge.
    private static String plainLine(String line) {
        if (line.isEmpty() || line.startsWith("c")) {
            return "c";
        }
        return Character.isDigit(line.charAt(0)) ? "e " + line : line;
    }

    /// Some published files count each edge twice.
    private static void refuseCutFile(String text, long found) {
        Lines.all(text).filter(line -> line.cell(0).equals("p")).findFirst().ifPresent(size -> {
            long declared = Lines.isWhole(size.cell(3)) ? Long.parseLong(size.cell(3)) : 0;
            if (found < declared && 2 * found != declared) {
                throw new TableException(size.line(), declared + " edges are declared, but the file has " + found);
            }
        });
    }
}
