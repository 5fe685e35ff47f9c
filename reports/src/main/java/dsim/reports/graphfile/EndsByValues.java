package dsim.reports.graphfile;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the ends of the edges in a table whose header does not name them. It takes the one pair of columns that clearly contains the same
 * nodes. A bipartite graph has no such pair, so it must be in the first columns that can contain nodes. Any other table is refused.
 */
final class EndsByValues {
    private static final int ROWS_MAX = 200_000;
    private static final int COLUMNS_MAX = 64;
    private static final int CHOICES_MAX = 3;

    private final int line;
    private final List<ColumnValues> columns;

    /** The columns that can contain nodes. */
    private final List<ColumnValues> candidates;

    /** The pairs of candidates that share values, the likeliest first. */
    private final List<ColumnPair> matches = new ArrayList<>();

    /** Examines the columns of a table from a first column on. The header may be the table's first row. */
    EndsByValues(DelimitedTable table, Optional<TableRow> header, int firstColumn) {
        int usualSize = TableRow.usualSize(table.sample());
        int width = Math.max(usualSize, header.map(TableRow::width).orElse(0));
        Iterable<TableRow> data = Iterables.skip(table.raggedRows(), header.isPresent() && !table.hasHeader() ? 1 : 0);
        List<TableRow> rows = ImmutableList.copyOf(Iterables.limit(
                Iterables.filter(data, row -> row.cells().size() >= Math.min(3, usualSize)), ROWS_MAX));
        this.line = header.orElse(table.sample().get(0)).line();
        this.columns = IntStream.range(firstColumn, Math.min(COLUMNS_MAX, width))
                .mapToObj(index -> new ColumnValues(
                        index, header.map(names -> names.cell(index)).orElse(""), rows))
                .toList();
        this.candidates = columns.stream()
                .filter(column -> !column.isAttribute() && !isIndex(column) && column.distinct() > 1)
                .toList();
        for (int left = 0; left < candidates.size(); left++) {
            for (ColumnValues right : candidates.subList(left + 1, candidates.size())) {
                matches.add(new ColumnPair(candidates.get(left), right));
            }
        }
        matches.removeIf(pair -> !pair.sharesValues() || pair.isOneToOne());
        matches.sort(Comparator.comparing(ColumnPair::isConvincing)
                .thenComparingInt(pair -> pair.common)
                .reversed());
    }

    /** Whether a column only numbers the rows. In a tree, another column refers to these numbers. */
    private boolean isIndex(ColumnValues column) {
        return column.name.equalsIgnoreCase("index")
                && column.isKey()
                && columns.stream()
                        .noneMatch(
                                other -> other.index != column.index && new ColumnPair(column, other).sharesValues());
    }

    /** Whether two columns clearly contain the same nodes, so that the table may be an edge list. */
    boolean showsGraph() {
        return matches.stream().anyMatch(ColumnPair::isConvincing);
    }

    /**
     * Chooses the ends.
     *
     * @param notice receives a sentence for the user, unless the choice is obvious
     * @throws AmbiguousEndsException if the values do not decide
     */
    EndColumns choose(Consumer<String> notice) {
        ColumnPair usual = new ColumnPair(columns.get(0), columns.get(1));
        if (candidates.stream().allMatch(usual::contains)) {
            boolean hasOneEnd = usual.left.isAttribute() != usual.right.isAttribute();
            if (hasOneEnd && !columns.stream().skip(2).allMatch(ColumnValues::isAttribute)) {
                throw refusal(usual); // the other end may be an empty column, or the centre of a star
            } else if (usual.left.isAttribute() || usual.right.isAttribute()) {
                notice.accept(taken(usual, ""));
            }
            return usual.ends();
        } else if (candidates.size() < 2) {
            throw refusal(usual);
        }
        ColumnPair first = new ColumnPair(candidates.get(0), candidates.get(1));
        List<ColumnPair> clear =
                matches.stream().filter(pair -> isClear(pair, first)).toList();
        if (clear.size() == 1) {
            if (!clear.get(0).ends().equals(usual.ends())) {
                notice.accept(taken(clear.get(0), ", because they contain the same nodes"));
            } else if (laterColumns().anyMatch(column -> castsDoubtOn(usual, column))) {
                notice.accept(taken(usual, ""));
            }
            return clear.get(0).ends();
        }
        boolean skipsColumns = !first.ends().equals(usual.ends());
        // The skipped columns may be ids that look like times, or the centre of a star.
        boolean maySkipNodes = skipsColumns && (usual.isConvincing() || first.hasKey());
        boolean isPlausible = hasNoRival(first) || !skipsColumns && (isWeightedList(first) || isOnlyOrderedPair(first));
        if (maySkipNodes || !isPlausible) {
            throw refusal(first);
        }
        if (skipsColumns || laterColumns().anyMatch(column -> column.distinct() > ColumnValues.LABELS_MAX)) {
            notice.accept(taken(first, ""));
        }
        return first.ends();
    }

    /** Whether a later column may be a side of a bipartite graph, while the pair shares its numbers only by chance. */
    private static boolean castsDoubtOn(ColumnPair pair, ColumnValues column) {
        if (!column.isNumeric() || column.distinct() <= ColumnValues.LABELS_MAX) {
            return false;
        } else if (pair.hasLoops()) {
            return column.hasHubs() || !pair.hasCounter(); // a growing graph lists its new nodes like a counter
        }
        return column.hasHubs() && !pair.hasHubs() && !pair.hasNames();
    }

    private Stream<ColumnValues> laterColumns() {
        return candidates.stream().skip(2);
    }

    private Stream<ColumnPair> rivalsOf(ColumnPair pair) {
        return matches.stream().filter(other -> !other.ends().equals(pair.ends()));
    }

    private boolean isClear(ColumnPair pair, ColumnPair first) {
        boolean isFirst = pair.ends().equals(first.ends());
        boolean fits = isFirst ? pair.coversSameRange() : pair.isConvincing();
        boolean missesHubs = pair.isRandom()
                && candidates.stream().anyMatch(column -> column.hasHubs() && column.distinct() > pair.fewestValues());
        boolean mayBeSideAndWeight = first.hasSeparateSides()
                && !pair.right.hasHubs()
                && Stream.of(first.left, first.right).anyMatch(side -> side.hasHubs() && !pair.contains(side));
        return fits
                && !missesHubs
                && !mayBeSideAndWeight
                && rivalsOf(pair).allMatch(rival -> pair.beats(rival, isFirst));
    }

    /** Whether the table has the usual layout {@code u v weight}: the hubs are in the first two columns, and only random numbers follow. */
    private boolean isWeightedList(ColumnPair first) {
        return (first.sharesValues() || first.hasSeparateSides())
                && first.hasHubs()
                && !first.hasCounter()
                && laterColumns().allMatch(ColumnValues::isRandom)
                && rivalsOf(first).noneMatch(rival -> rival.avoidsLoopsUnlike(first));
    }

    /** The order of a key shows nothing, because the ids of the edges soon exceed all nodes. */
    private boolean isOnlyOrderedPair(ColumnPair first) {
        return first.sharesValues()
                && !first.isOneToOne()
                && !first.hasKey()
                && first.isOrdered()
                && rivalsOf(first).noneMatch(ColumnPair::isOrdered);
    }

    /** Whether no later column can compete with the first two candidates, which need not share any node. */
    private boolean hasNoRival(ColumnPair first) {
        return !first.isOneToOne()
                && rivalsOf(first).allMatch(rival -> rival.isIncidentalTo(first))
                && laterColumns().allMatch(column -> isUnlikeNodes(column, first));
    }

    private static boolean isUnlikeNodes(ColumnValues column, ColumnPair sides) {
        boolean hasFewerValues = column.distinct() < sides.fewestValues();
        if (hasFewerValues && column.distinct() <= ColumnValues.LABELS_MAX) {
            return true;
        } else if (!column.isNumeric()) {
            return hasFewerValues && sides.hasNames() && !sides.hasKey();
        }
        boolean isId = column.isKey() && !sides.hasKey() && sides.fewestValues() > ColumnValues.LABELS_MAX;
        boolean mayBeOtherSide = new ColumnPair(sides.right, column).hasSeparateSides();
        return sides.hasNames() || sides.hasSeparateSides() || isId || hasFewerValues && !mayBeOtherSide;
    }

    private String taken(ColumnPair pair, String reason) {
        return "the columns " + choice(pair.left) + " and " + choice(pair.right)
                + " were taken for the ends of the edges" + reason + ". To use others, give --edges --column A,B";
    }

    private AmbiguousEndsException refusal(ColumnPair first) {
        Stream<ColumnPair> likely =
                Stream.concat(matches.stream(), laterColumns().map(column -> new ColumnPair(first.right, column)));
        return new AmbiguousEndsException(
                line,
                Stream.concat(likely.limit(CHOICES_MAX), Stream.of(first))
                        .map(pair -> choice(pair.left) + "," + choice(pair.right))
                        .distinct()
                        .collect(toImmutableList()));
    }

    /** A column's name if that is plain and unique, or else its number. */
    private String choice(ColumnValues column) {
        boolean isUnique = columns.stream()
                        .filter(other -> other.name.equalsIgnoreCase(column.name))
                        .count()
                == 1;
        return isUnique && column.name.matches("[A-Za-z][\\w .-]{0,39}")
                ? column.name
                : Integer.toString(column.index + 1);
    }
}
