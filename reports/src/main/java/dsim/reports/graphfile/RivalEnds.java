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
 * Looks for columns that could be the ends of the edges instead of a table's first columns. Such columns either have the names of nodes,
 * or their values behave like nodes: they repeat, and many occur in both columns. Weights, times and ids of edges do not.
 */
final class RivalEnds {
    private static final Pattern NAME_OF_NODES = Pattern.compile(
            "(node|vertex|peer|user|source|src|from|sender|target|dst|dest|destination|to|receiver|recipient|parent|child|[uvab])"
                    + "(id)?[012ab]?(id|pub|pubkey|key|name|ip|addr|address)?");

    private static final int ROWS_MAX = 200_000;
    private static final int COLUMNS_MAX = 24;

    /** A few common values also occur among small weights. */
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
     * @throws AmbiguousEndsException if other columns look more like the ends
     */
    void refuseRivalsOf(EndColumns assumed) {
        if (width == assumed.target() + 1 || hasNamesOfNodes(assumed)) {
            return;
        }
        Optional<EndColumns> rival =
                pairs(assumed.source()).filter(this::hasNamesOfNodes).findFirst();
        if (rival.isEmpty() && commonNodes(assumed) == 0) {
            rival = pairs(assumed.source())
                    .max(Comparator.comparingInt(this::commonNodes))
                    .filter(pair -> commonNodes(pair) >= COMMON_VALUES_MIN);
        }
        if (rival.isPresent()) {
            throw new AmbiguousEndsException(
                    header.orElse(table.sample().get(0)).line(),
                    ImmutableList.of(choice(rival.get()), choice(assumed)));
        }
    }

    private Stream<EndColumns> pairs(int first) {
        return IntStream.range(first, width)
                .boxed()
                .flatMap(source ->
                        IntStream.range(source + 1, width).mapToObj(target -> new EndColumns(source, target)));
    }

    private boolean hasNamesOfNodes(EndColumns pair) {
        return Stream.of(pair.source(), pair.target())
                .allMatch(
                        column -> NAME_OF_NODES.matcher(Cells.key(name(column))).matches());
    }

    /** The number of values that occur in both columns; 0 if the values do not behave like nodes. */
    private int commonNodes(EndColumns pair) {
        if (!repeats(pair.source()) || !repeats(pair.target())) {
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
