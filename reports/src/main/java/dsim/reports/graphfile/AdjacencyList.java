package dsim.reports.graphfile;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableSet;
import dsim.reports.table.TableRow;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Reads lines that each have a node and its neighbours. A colon or an arrow may follow the node. In the multiline form of NetworkX,
 * a line has a node and its degree, and each neighbour follows in a line of its own, with attributes in braces.
 */
final class AdjacencyList {

    private static final CharMatcher PUNCTUATION = CharMatcher.anyOf(":;[]\"'");
    private static final int SAMPLE_LINES = 200;
    private static final int LISTS_MIN = 10;

    private AdjacencyList() {}

    static void read(String text, DegreeCounter graph) {
        boolean isMultiline = Lines.all(Lines.head(text)).anyMatch(AdjacencyList::hasAttributes);
        String node = "";
        for (Iterator<TableRow> lines = Lines.filled(text.replace(';', ' ')); lines.hasNext(); ) {
            TableRow line = lines.next();
            List<String> names = line.cells().stream()
                    .takeWhile(word -> !word.equals("#"))
                    .map(PUNCTUATION::trimFrom)
                    .filter(word -> !word.isEmpty() && !word.equals("->"))
                    .toList();
            if (hasAttributes(line)) {
                graph.edge(node, line.cell(0));
            } else if (!names.isEmpty()) {
                node = names.get(0);
                graph.node(node);
                for (String neighbour : names.subList(1, isMultiline ? 1 : names.size())) {
                    graph.edge(node, neighbour);
                }
            }
        }
    }

    private static boolean hasAttributes(TableRow line) {
        return line.cell(1).startsWith("{");
    }

    /**
     * Whether lines of whole numbers may be neighbours, not measurements. Neighbours hardly repeat within a line, and the numbers
     * either are about as many as the lines or fill most of their range.
     */
    static boolean mayMatch(String text) {
        List<TableRow> sample = Lines.all(Lines.head(text)).limit(SAMPLE_LINES).toList();
        List<TableRow> lists = sample.stream().filter(line -> line.width() > 1).toList();
        long repeating = lists.stream()
                .filter(line -> ImmutableSet.copyOf(line.cells()).size() < line.width())
                .count();
        if (lists.size() < LISTS_MIN
                || 10 * repeating > lists.size()
                || lists.stream().allMatch(line -> line.width() == 2)
                || sample.stream().anyMatch(line -> line.has(word -> !Lines.isWhole(word)))) {
            return false;
        }
        LongSummaryStatistics distinct = Lines.all(text)
                .flatMap(line -> line.cells().stream())
                .filter(Lines::isWhole)
                .mapToLong(Long::parseLong)
                .distinct()
                .summaryStatistics();
        return distinct.getCount() <= 2 * text.lines().count() || distinct.getMax() <= 4 * distinct.getCount();
    }
}
