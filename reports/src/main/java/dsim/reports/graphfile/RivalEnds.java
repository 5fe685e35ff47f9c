package dsim.reports.graphfile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableRow;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks for columns that could be the ends of the edges instead of a table's first columns. Such columns either have the names of two ends,
 * or their values behave like nodes: many occur in both columns.
 *
 * <p>Values alone prove little. The two ends in a bipartite graph share no value, and small weights look like the numbers of nodes. So
 * values lead to a refusal only if something also speaks against the first columns. Otherwise, they lead to a warning.
 */
final class RivalEnds {
    /** Two names with the same ending, such as {@code node1_id,node2_id} or {@code sender,receiver}. */
    private static final Pattern NAMES_OF_ENDS = Pattern.compile("(?:(node|vertex|peer|user)(id|)[01a]"
            + "|source|src|from|sender|parent|u)(?!port)(\\w*),"
            + "(?:\\1\\2[12b]|target|dst|dest|destination|to|receiver|recipient|child|v)\\3");

    private static final Pattern NAME_OF_ATTRIBUTE =
            Pattern.compile("(edge|link)[12]?id|round|step|year|\\w*(time|timestamp)|date"
                    + "|(weight|cost|fee|amount|length|distance|capacity|count|rating|score)[12]?");

    /** Seconds or milliseconds since 1970, or a date. */
    private static final Pattern TIME = Pattern.compile("1\\d{9}(\\d{3}|\\.\\d+)?|\\d{4}-\\d\\d-\\d\\d.*");

    private static final int ROWS_MAX = 200_000;
    private static final int COLUMNS_MAX = 24;

    /** A few common values also occur among small weights. In a short table, a quarter of the number of rows is enough. */
    private static final int COMMON_VALUES_MIN = 10;

    /** The least share of all values of two columns of nodes that occur in both. */
    private static final double COMMON_SHARE_MIN = 0.1;

    private final DelimitedTable table;
    private final Optional<TableRow> header;
    private final int width;
    private final Map<Integer, Multiset<String>> values = new TreeMap<>();

    RivalEnds(DelimitedTable table, Optional<TableRow> header) {
        this.table = table;
        this.header = header;
        this.width = Math.min(COLUMNS_MAX, TableRow.usualSize(table.sample()));
    }

    /**
     * Checks the columns that a table's layout suggests.
     *
     * @return a warning if other columns could be the ends too
     * @throws AmbiguousEndsException if other columns look more like the ends
     */
    Optional<String> check(EndColumns assumed) {
        if (width <= assumed.target() + 1 || hasNamesOfEnds(assumed)) {
            return Optional.empty();
        }
        // In id,parent,child, the parent belongs to the third column.
        boolean isTree = (isParent(assumed.source()) || isParent(assumed.target()))
                && !hasNamesOfEnds(new EndColumns(assumed.target(), assumed.target() + 1));
        boolean behavesLikeNodes = isTree || !hasKey(assumed) && commonNodes(assumed) > 0;
        Optional<EndColumns> named =
                rivals(assumed).filter(this::hasNamesOfEnds).findFirst();
        if (behavesLikeNodes) {
            return named.map(this::warning);
        } else if (named.isPresent()) {
            throw refusal(named.get(), assumed);
        }
        Optional<EndColumns> rival = rivals(assumed)
                .filter(pair -> commonNodes(pair)
                        >= Math.min(COMMON_VALUES_MIN, 1 + values(pair.source()).size() / 4))
                .filter(pair -> !hasKey(pair) || isId(assumed.source()))
                .max(Comparator.comparing((EndColumns pair) -> !hasKey(pair)).thenComparingInt(this::commonNodes));
        // Two columns of long ids can both look like times.
        boolean isNoPairOfNodes = hasNameOfAttribute(assumed.source())
                || hasNameOfAttribute(assumed.target())
                || hasTimes(assumed.source()) != hasTimes(assumed.target());
        if (rival.isPresent() && (isNoPairOfNodes || hasKey(assumed) && !mayBeTree(assumed, rival.get()))) {
            throw refusal(rival.get(), assumed);
        }
        return rival.or(() -> afterIds(assumed)).map(this::warning);
    }

    /** If the first column may number the edges, the next two columns could be the ends, whatever their values are. */
    private Optional<EndColumns> afterIds(EndColumns assumed) {
        boolean mayBeId =
                isId(assumed.source()) || Cells.key(name(assumed.source())).matches("row|index");
        return Optional.of(new EndColumns(assumed.target(), assumed.target() + 1))
                .filter(pair -> mayBeId && !repeats(assumed.source()) && !hasAttribute(pair));
    }

    /** Whether the first columns may be children and their parents, which are followed by one weight or by the rival's two columns. */
    private boolean mayBeTree(EndColumns assumed, EndColumns rival) {
        return commonNodes(assumed) > 0
                && !isId(assumed.source())
                && (width == assumed.target() + 2
                        || rival.source() > assumed.target()
                                && (repeats(assumed.source()) || repeats(assumed.target())));
    }

    private String warning(EndColumns rival) {
        return "other columns could be the ends too: to use them, give --edges --column " + choice(rival);
    }

    private AmbiguousEndsException refusal(EndColumns rival, EndColumns assumed) {
        return new AmbiguousEndsException(
                header.orElse(table.sample().get(0)).line(), ImmutableList.of(choice(rival), choice(assumed)));
    }

    private Stream<EndColumns> rivals(EndColumns assumed) {
        return IntStream.range(assumed.source(), width)
                .boxed()
                .flatMap(
                        source -> IntStream.range(source + 1, width).mapToObj(target -> new EndColumns(source, target)))
                .filter(pair -> !pair.equals(assumed));
    }

    private boolean hasNamesOfEnds(EndColumns pair) {
        String left = Cells.key(name(pair.source()));
        String right = Cells.key(name(pair.target()));
        return Stream.of(left + "," + right, right + "," + left)
                .anyMatch(names -> NAMES_OF_ENDS.matcher(names).matches());
    }

    private boolean isParent(int column) {
        return Cells.key(name(column)).matches("parent(id)?");
    }

    private boolean isId(int column) {
        return Cells.key(name(column)).matches("(edge|link)?id|nr|no");
    }

    /** Whether a column contains each value only once: the ids of edges, or the children in a tree. */
    private boolean hasKey(EndColumns pair) {
        return !repeats(pair.source()) || !repeats(pair.target());
    }

    private boolean hasAttribute(EndColumns pair) {
        return isAttribute(pair.source()) || isAttribute(pair.target());
    }

    private boolean isAttribute(int column) {
        return hasNameOfAttribute(column) || hasTimes(column);
    }

    private boolean hasNameOfAttribute(int column) {
        return NAME_OF_ATTRIBUTE.matcher(Cells.key(name(column))).matches();
    }

    private boolean hasTimes(int column) {
        return table.sample().stream()
                .skip(1)
                .allMatch(row -> TIME.matcher(row.cell(column)).matches());
    }

    /** The number of values that occur in both columns; 0 if the values do not behave like nodes. */
    private int commonNodes(EndColumns pair) {
        if (hasAttribute(pair)) {
            return 0;
        }
        Set<String> sources = values(pair.source()).elementSet();
        Set<String> targets = values(pair.target()).elementSet();
        int common = Sets.intersection(sources, targets).size();
        return common >= COMMON_SHARE_MIN * (sources.size() + targets.size() - common) ? common : 0;
    }

    private boolean repeats(int column) {
        return values(column).elementSet().size() < values(column).size();
    }

    private Multiset<String> values(int column) {
        return values.computeIfAbsent(
                column,
                any -> LinkedHashMultiset.create(
                        Iterables.transform(Iterables.limit(table.rows(), ROWS_MAX), row -> row.cell(column))));
    }

    private String name(int column) {
        return header.map(names -> names.cell(column)).orElse("");
    }

    private String choice(EndColumns pair) {
        return choice(pair.source()) + "," + choice(pair.target());
    }

    /** A column's name if that is plain and unique, or else its number. */
    private String choice(int column) {
        String name = name(column);
        return name.matches("[A-Za-z][\\w .-]{0,39}") && header.orElseThrow().count(name::equalsIgnoreCase) == 1
                ? name
                : Integer.toString(column + 1);
    }
}
