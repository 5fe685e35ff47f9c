package dsim.reports.graphfile;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import com.google.common.net.PercentEscaper;
import dsim.reports.graphfile.PythonValue.Kind;
import dsim.reports.table.Cells;
import dsim.reports.table.TableException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rewrites a graph that Python has printed as a plain list, with spaces between the names. Each line contains an edge,
 * such as {@code (0, 1)}, or a node and its neighbours, such as {@code 3: {1, 2}}. Or one collection contains all these
 * rows. A node may be a tuple, such as an address.
 */
final class PrintedGraph {

    private static final int SAMPLE_LINES = 100;
    private static final Pattern LIST_AFTER_COLON = Pattern.compile("(?m)^[^#\\n]*: [\\[({]");

    /** Hides the separators, quotes and brackets within a name from the readers of plain lists. */
    private static final PercentEscaper NAMES = new PercentEscaper("-+_.:@/", false);

    private final StringBuilder plain = new StringBuilder();
    private final Set<String> nodes = new HashSet<>();
    private final Set<String> neighbours = new HashSet<>();

    /** Whether tabs or semicolons separate the cells, so that the reader of tables accepts tuples as names. */
    private final boolean isTable;

    /** Whether the lines may be like {@code 3: [1, 2]}, which no table of measurements has. */
    private final boolean hasColons;

    private boolean hasEnclosedRows;
    private int listsOfNeighbours;

    private PrintedGraph(String head) {
        isTable = head.contains("\t") || head.contains(";");
        hasColons = LIST_AFTER_COLON.matcher(head).find();
    }

    /**
     * Reads a text; empty unless most of its first lines look as if Python had printed them.
     *
     * @throws TableException if a later line is malformed
     */
    static Optional<PrintedGraph> of(String text) {
        String head = Lines.head(text);
        if (CharMatcher.anyOf("([{").matchesNoneOf(head)) {
            return Optional.empty();
        }
        PrintedGraph graph = new PrintedGraph(head);
        Iterator<List<PythonValue>> lines = new PythonLines(text);
        List<List<PythonValue>> sample;
        try {
            sample = ImmutableList.copyOf(Iterators.limit(lines, SAMPLE_LINES));
        } catch (TableException e) {
            return Optional.empty(); // the brackets may belong to names
        }
        List<List<PythonValue>> filled =
                sample.stream().filter(line -> !line.isEmpty()).toList();
        List<List<PythonValue>> printed =
                filled.stream().filter(graph::isPrinted).toList();
        if (printed.size() == 1 && sample.size() < SAMPLE_LINES && endsWithRows(printed.get(0))) {
            last(printed.get(0)).items().forEach(row -> graph.add(List.of(row)));
            return Optional.of(graph);
        } else if (2 * printed.size() <= filled.size()
                || printed.stream()
                        .flatMap(List::stream)
                        .allMatch(value -> value.items().size() < 2)
                || isMultiline(filled)) {
            return Optional.empty();
        }
        // The reader of edges recognises titles and headers itself.
        int titles = graph.endsWithNeighbours(row(printed.get(0))) ? sample.indexOf(printed.get(0)) : 0;
        graph.plain.append("\n".repeat(titles));
        Iterators.concat(sample.listIterator(titles), lines).forEachRemaining(graph::add);
        return Optional.of(graph);
    }

    /** A line that begins with a list and goes on with words, such as {@code [4 Mar] p1 p2}, is a row of a table. */
    private boolean isPrinted(List<PythonValue> line) {
        return line.stream().noneMatch(PythonValue::isWord)
                || line.get(0).kind() == Kind.TUPLE
                || endsWithNeighbours(line)
                || endsWithRows(line);
    }

    /**
     * Whether a line ends with a collection of rows. NetworkX's attributes, such as {@code {'weight': 2}}, are none.
     */
    private static boolean endsWithRows(List<PythonValue> line) {
        List<PythonValue> rows = row(List.of(last(line)));
        return rows.size() > 1 && rows.stream().noneMatch(PythonValue::isWord);
    }

    /** In NetworkX's multiline form, the first line ends with a degree, and the next lines with attributes. */
    private static boolean isMultiline(List<List<PythonValue>> lines) {
        return Cells.isDigits(last(lines.get(0)).word())
                && lines.stream()
                        .anyMatch(line -> line.size() == 2 && line.get(1).kind() == Kind.DICT);
    }

    /** Whether a row ends with a collection that is no single node. An address after an address is a single node. */
    private boolean endsWithNeighbours(List<PythonValue> row) {
        if (row.size() != 2) {
            return row.size() > 2 && !isTable && last(row).kind() == Kind.LIST; // New York: ['Rome']
        }
        PythonValue last = row.get(1);
        boolean isLikeFirst =
                last.kind() == row.get(0).kind() && last.items().stream().anyMatch(PythonValue::isWord);
        return !last.isWord() && !isLikeFirst;
    }

    private static PythonValue last(List<PythonValue> line) {
        return line.get(line.size() - 1);
    }

    private static boolean isEnclosed(List<PythonValue> line) {
        return line.size() == 1 && !line.get(0).isWord();
    }

    /** A line without the brackets around it. The keys of {@code {'from': 1, 'to': 2}} only name its columns. */
    private static List<PythonValue> row(List<PythonValue> line) {
        if (!isEnclosed(line)) {
            return line;
        }
        List<PythonValue> items = line.get(0).items();
        if (line.get(0).kind() != Kind.DICT) {
            return items;
        }
        return items.size() == 1
                ? items.get(0).items()
                : Lists.transform(items, entry -> entry.items().get(1));
    }

    private void add(List<PythonValue> line) {
        List<PythonValue> row = row(line);
        hasEnclosedRows |= isEnclosed(line);
        if (endsWithNeighbours(row)) {
            listsOfNeighbours++;
            append(String.join(" ", Lists.transform(row.subList(0, row.size() - 1), PythonValue::name)), nodes);
            PythonValue list = last(row);
            list.items()
                    .forEach(item ->
                            append((list.kind() == Kind.DICT ? item.items().get(0) : item).name(), neighbours));
        } else {
            for (int i = 0; i < row.size() && row.get(i).kind() != Kind.DICT; i++) {
                append(row.get(i).name(), i == 0 ? nodes : neighbours);
            }
        }
        plain.append('\n');
    }

    private void append(String name, Set<String> names) {
        names.add(name);
        plain.append(NAMES.escape(name).replace('%', '~')).append(' '); // % would begin a comment
    }

    String plain() {
        return plain.toString();
    }

    /** Whether some neighbour is also listed as a node, as in nearly every graph. */
    private boolean isLinked() {
        return !Collections.disjoint(nodes, neighbours);
    }

    /**
     * Whether nodes are followed by their neighbours. In a table of measurements, most lines repeat an earlier line's
     * first value, or there are far more values than lines.
     */
    boolean isAdjacencyList() {
        return listsOfNeighbours > 0
                && (hasColons || listsOfNeighbours < 2 * nodes.size())
                && isLinked()
                && neighbours.size() <= 4 * nodes.size();
    }

    /** Whether the rows must be rewritten before they can be read as edges. */
    boolean isEdgeList() {
        return listsOfNeighbours == 0 && (hasEnclosedRows || !isTable);
    }

    /** Whether the rows may be edges, although the user has not said so. */
    boolean suggestsEdges() {
        return hasEnclosedRows && listsOfNeighbours == 0 && isLinked() && nodes.size() > 1;
    }

    /** A warning for the reader of adjacency lists, if the rows do not show their nodes clearly. */
    Optional<String> doubtOfLists() {
        if (hasEnclosedRows && listsOfNeighbours == 0) {
            return Optional.of("the first item of each list was taken for a node, and the others for its neighbours."
                    + " If that is wrong, print lines such as 3: [1, 2]");
        }
        return doubtOfNames();
    }

    /** A warning if no neighbour is a node, as in {@code Peer 3: [1, 2]} or in {@code (0, 1): 0.5}. */
    Optional<String> doubtOfNames() {
        return neighbours.isEmpty() || isLinked()
                ? Optional.empty()
                : Optional.of("the rows begin with names such as " + Cells.shown(Collections.min(nodes))
                        + ", but continue only with other names, such as " + Cells.shown(Collections.min(neighbours))
                        + ". If they are the same nodes, print them in the same way");
    }
}
