package dsim.reports.graphfile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableRow;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks the guess that the first two columns of a table are the ends of its edges. A <i>rival</i> is another pair of columns whose values
 * behave like nodes: they repeat, and many occur in both columns.
 *
 * <p>Values alone prove little. The two ends in a bipartite graph share no value, and small weights look like the numbers of nodes. So a
 * rival leads to a refusal only if the first columns make no sense as a graph. Any other doubt leads to a warning.
 */
final class RivalEnds {

    /** Seconds or milliseconds since 1970, or a date. */
    private static final Pattern TIME = Pattern.compile("1\\d{9}(\\d{3}|\\.\\d+)?|\\d{4}-\\d\\d-\\d\\d.*");

    private static final Pattern FRACTION = Pattern.compile("-?\\d*[.,]0*[1-9]\\d*");

    private static final int ROWS_MAX = 200_000;
    private static final int COLUMNS_MAX = 24;

    /** A few common values also occur among small weights. In a short table, a quarter of the number of rows is enough. */
    private static final int COMMON_VALUES_MIN = 10;

    /** The least share of all values of two columns of nodes that occur in both. */
    private static final double COMMON_SHARE_MIN = 0.1;

    /** A column with so many times fewer different numbers than a column of nodes contains ratings or counts. */
    private static final int NODES_PER_WEIGHT = 10;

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
        if (columnsAfter(assumed).allMatch(this::isWeight)) {
            return Optional.empty();
        }
        Optional<EndColumns> rival = otherPairs(assumed)
                .filter(pair -> !hasKey(pair)
                        && commonNodes(pair)
                                >= Math.min(
                                        COMMON_VALUES_MIN,
                                        1 + values(pair.source()).size() / 4))
                .max(Comparator.comparingInt(this::commonNodes));
        if (rival.isPresent() && fitsClearlyBetter(rival.get(), assumed)) {
            throw refusal(rival.get(), assumed);
        }
        boolean isDoubtful = header.isPresent()
                ? rival.isPresent() || !columnsAfter(assumed).allMatch(column -> isUnlikeNodes(column, assumed))
                : rival.isPresent() && (hasKey(assumed) || commonNodes(assumed) == 0);
        return isDoubtful ? Optional.of(warning(assumed, rival)) : Optional.empty();
    }

    private IntStream columnsAfter(EndColumns ends) {
        return IntStream.range(ends.target() + 1, width);
    }

    /** Whether a column contains weights, times, only a few different numbers, or numbers although the nodes have names. */
    private boolean isUnlikeNodes(int column, EndColumns ends) {
        boolean hasFewValues = NODES_PER_WEIGHT * values(column).elementSet().size()
                <= values(ends.target()).elementSet().size();
        boolean nodesHaveNames = commonNodes(ends) > 0 && !hasNumbers(ends.target());
        return isWeight(column)
                || (hasTimes(column) && !hasTimes(ends.target()))
                || (hasNumbers(column) && (hasFewValues || nodesHaveNames));
    }

    private boolean hasNumbers(int column) {
        return table.sample().stream().skip(1).allMatch(row -> Cells.isNumber(row.cell(column)));
    }

    private boolean fitsClearlyBetter(EndColumns rival, EndColumns assumed) {
        boolean linksTimesToNodes = hasTimes(assumed.source()) != hasTimes(assumed.target());
        boolean linksIdsToNodes = hasKey(assumed)
                && rival.source() <= assumed.target()
                && Collections.disjoint(
                        values(assumed.source()).elementSet(),
                        values(assumed.target()).elementSet());
        return linksTimesToNodes || linksIdsToNodes || isOneToOne(assumed);
    }

    /** Whether each value always stands beside the same other value, like an id beside its name. No node would have more than two links. */
    private boolean isOneToOne(EndColumns pair) {
        long edges = Streams.stream(table.rows())
                .limit(ROWS_MAX)
                .map(row -> List.of(row.cell(pair.source()), row.cell(pair.target())))
                .distinct()
                .count();
        return edges == values(pair.source()).elementSet().size()
                && edges == values(pair.target()).elementSet().size();
    }

    private String warning(EndColumns assumed, Optional<EndColumns> rival) {
        String otherEnds = rival.filter(pair -> hasKey(assumed) || commonNodes(pair) > commonNodes(assumed))
                .map(this::choice)
                .orElse("A,B");
        return "the columns " + choice(assumed.source()) + " and " + choice(assumed.target())
                + " were taken for the ends of the edges: to use others, give --edges --column " + otherEnds;
    }

    private AmbiguousEndsException refusal(EndColumns rival, EndColumns assumed) {
        return new AmbiguousEndsException(
                header.orElse(table.sample().get(0)).line(), ImmutableList.of(choice(rival), choice(assumed)));
    }

    private Stream<EndColumns> otherPairs(EndColumns assumed) {
        return IntStream.range(assumed.source(), width)
                .boxed()
                .flatMap(
                        source -> IntStream.range(source + 1, width).mapToObj(target -> new EndColumns(source, target)))
                .filter(pair -> !pair.equals(assumed));
    }

    /** Whether a column contains each value only once: the ids of edges, or the children in a tree. */
    private boolean hasKey(EndColumns pair) {
        return !repeats(pair.source()) || !repeats(pair.target());
    }

    /** Whether a column cannot contain nodes, by its name or by its numbers. */
    private boolean isWeight(int column) {
        return Cells.key(name(column)).equals("weight")
                || table.sample().stream()
                        .anyMatch(row -> FRACTION.matcher(row.cell(column)).matches());
    }

    private boolean hasTimes(int column) {
        return table.sample().stream()
                .skip(1)
                .allMatch(row -> TIME.matcher(row.cell(column)).matches());
    }

    /** The number of values that occur in both columns; 0 if the values do not behave like nodes. */
    private int commonNodes(EndColumns pair) {
        if (hasTimes(pair.source()) || hasTimes(pair.target())) {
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
