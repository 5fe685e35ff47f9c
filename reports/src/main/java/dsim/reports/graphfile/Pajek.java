package dsim.reports.graphfile;

import com.google.common.base.Ascii;
import dsim.reports.table.Cells;
import dsim.reports.table.TableException;
import dsim.reports.table.TableRow;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/// Reads a network of Pajek: `*Vertices`, then sections of edges or arcs as pairs, lists or a matrix. Of a project, it
/// reads the first network.
final class Pajek {

    private static final String OTHER_PARTS = "partition|vector|permutation|cluster|hierarchy";
    private static final String OTHER_PART = "other";

    private final DegreeCounter graph;
    private final Map<String, Long> labels = new HashMap<>();
    private String section = "";
    private boolean hasVertices;
    private boolean hasArcs;

    /// The size of the first side of a two-mode network, whose matrix has the second side as its columns; otherwise 0.
    private long firstSide;

    private long matrixRow;

    private Pajek(DegreeCounter graph) {
        this.graph = graph;
    }

    static void read(String text, DegreeCounter graph) {
        new Pajek(graph).read(Lines.filled(text));
    }

    private void read(Iterator<TableRow> lines) {
        while (lines.hasNext()) {
            TableRow line = lines.next();
            String word = line.cell(0);
            if (!word.startsWith("*")) {
                readData(line);
            } else if (hasVertices && word.matches("(?i)\\*(network|" + OTHER_PARTS + ")")) {
                graph.remark("the rest of the project left out, from line " + line.line());
                break;
            } else if (word.matches("(?i)\\*(" + OTHER_PARTS + ")")) {
                graph.remark(Ascii.toLowerCase(word.substring(1)) + " in line " + line.line() + " left out");
                section = OTHER_PART;
            } else if (section.equals(OTHER_PART) && Ascii.equalsIgnoreCase(word, "*vertices")) {
                section = ""; // the values of that part
            } else {
                beginSection(line);
            }
        }
        if (firstSide > 0) {
            graph.bipartite();
        } else {
            graph.directed(hasArcs);
        }
    }

    private void beginSection(TableRow line) {
        section = Ascii.toLowerCase(line.cell(0));
        matrixRow = 0;
        if (section.equals("*vertices") && !hasVertices) {
            hasVertices = true;
            graph.declare(line.line(), Lines.whole(line, 1, "the number of vertices"));
            firstSide = Lines.isWhole(line.cell(2)) ? Long.parseLong(line.cell(2)) : 0;
        } else if (!section.matches("\\*(network|description|(edges|arcs)(list)?|matrix)")) {
            throw new TableException(line.line(), "unexpected section " + Cells.shown(line.cell(0)));
        }
    }

    private void readData(TableRow written) {
        TableRow line = withoutRelation(written);
        hasArcs |= section.startsWith("*arcs") || section.equals("*matrix");
        switch (section) {
            case "*vertices" -> labels.put(line.cell(1), Lines.node(line, 0));
            case "*edges", "*arcs" -> graph.edge(line.line(), vertex(line, 0), vertex(line, 1));
            case "*edgeslist", "*arcslist" -> {
                for (int column = 1; column < line.width(); column++) {
                    graph.edge(line.line(), vertex(line, 0), vertex(line, column));
                }
            }
            case "*matrix" -> {
                matrixRow++;
                for (int column = 0; column < line.width(); column++) {
                    if (Lines.isNonZero(line.cell(column))) {
                        graph.edge(line.line(), matrixRow, firstSide + column + 1);
                    }
                }
            }
            default -> {} // a title or description
        }
    }

    /// In a network with several relations, a line may begin with the number of its relation, as in `2: 1 3`.
    private static TableRow withoutRelation(TableRow line) {
        String first = line.cell(0);
        return first.endsWith(":") && Lines.isWhole(first.substring(0, first.length() - 1))
                ? new TableRow(line.line(), line.cells().subList(1, line.width()))
                : line;
    }

    /// A vertex by its number, or by its label as some programs write it.
    private long vertex(TableRow line, int column) {
        String word = line.cell(column);
        Long labelled = word.isEmpty() || Lines.isWhole(word) ? null : labels.get(word);
        return labelled == null ? Lines.node(line, column) : labelled;
    }
}
