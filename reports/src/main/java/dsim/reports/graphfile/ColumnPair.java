package dsim.reports.graphfile;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The evidence that two columns contain the same nodes. Small weights, rounds and ids also share values with numbered nodes. But they
 * usually cover another range, and now and then they equal the node in their row, whereas few edges link a node to itself.
 */
final class ColumnPair {
    private static final int COMMON_MIN = 3;

    /** The least share of all values of two columns of nodes that occur in both. */
    private static final double COMMON_SHARE_MIN = 0.1;

    /** If this share of its values occurs in the other column, a column names nearly no nodes of its own. */
    private static final double CONTAINED_SHARE = 0.8;

    /** From this {@link #rangeOverlap} up, two columns cover about the same range. */
    private static final double SAME_RANGE = 0.7;

    /** Below this {@link #rangeOverlap}, two columns clearly cover different ranges. */
    private static final double OTHER_RANGE = 0.55;

    /** A pair with so many times more common values than another pair clearly fits better. */
    private static final int CLEAR_FACTOR = 5;

    final ColumnValues left;
    final ColumnValues right;

    /** The number of different values that occur in both columns. */
    final int common;

    private final double rangeOverlap;

    /** The number of rows in which both cells are equal. */
    private final long loops;

    /** The number of loops that two unrelated columns with these values would have. */
    private final double loopsByChance;

    ColumnPair(ColumnValues left, ColumnValues right) {
        this.left = left;
        this.right = right;
        Set<String> inBoth = Sets.intersection(left.values.elementSet(), right.values.elementSet());
        this.common = inBoth.size();
        this.rangeOverlap = Math.min(left.shareInRangeOf(right), right.shareInRangeOf(left));
        this.loops = rows().filter(row -> left.cells.get(row).equals(right.cells.get(row)))
                .count();
        this.loopsByChance = inBoth.stream()
                        .mapToDouble(value -> (double) left.values.count(value) * right.values.count(value))
                        .sum()
                / left.cells.size();
    }

    private IntStream rows() {
        return IntStream.range(0, left.cells.size());
    }

    EndColumns ends() {
        return new EndColumns(left.index, right.index);
    }

    boolean contains(ColumnValues column) {
        return column.index == left.index || column.index == right.index;
    }

    boolean hasKey() {
        return left.isKey() || right.isKey();
    }

    boolean hasNames() {
        return !left.isNumeric() && !right.isNumeric();
    }

    boolean hasHubs() {
        return left.hasHubs() || right.hasHubs();
    }

    /** Whether both columns look like unrelated random numbers. */
    boolean isRandom() {
        return left.isRandom() && right.isRandom() && hasManyLoops();
    }

    /** Whether only this pair never links a node to itself. */
    boolean avoidsLoopsUnlike(ColumnPair other) {
        return loops == 0 && other.loops > 0;
    }

    /** Whether a column repeats its numbers as evenly as ids or rounds do, and now and then equals the other column. */
    boolean hasCounter() {
        return loops > 0 && Stream.of(left, right).anyMatch(column -> !column.isRandom() && !column.hasHubs());
    }

    /** Whether the lower number is always in the same column, as in many lists of undirected edges. */
    boolean isOrdered() {
        return left.isNumeric()
                && right.isNumeric()
                && rows().mapToDouble(row -> Math.signum(left.numberIn(row) - right.numberIn(row)))
                                .distinct()
                                .count()
                        == 1;
    }

    boolean hasLoops() {
        return loops > 0;
    }

    int fewestValues() {
        return Math.min(left.distinct(), right.distinct());
    }

    boolean sharesValues() {
        return common >= COMMON_MIN && common >= COMMON_SHARE_MIN * (left.distinct() + right.distinct() - common);
    }

    /** Whether both columns have many recurring values, but none in common, like users and films. */
    boolean hasSeparateSides() {
        return common == 0
                && !hasKey()
                && fewestValues() > ColumnValues.LABELS_MAX
                && left.isNumeric() == right.isNumeric();
    }

    boolean coversSameRange() {
        return rangeOverlap >= SAME_RANGE;
    }

    /** Whether loops are about as frequent as between unrelated columns, and too many to be exceptions. */
    private boolean hasManyLoops() {
        return loops >= COMMON_MIN && loops >= loopsByChance / 2;
    }

    /** Whether the values alone show that both columns contain the same nodes. */
    boolean isConvincing() {
        boolean isBeyondChance = common >= CONTAINED_SHARE * fewestValues() || loopsByChance >= loops + COMMON_MIN;
        boolean haveSameNumbers = coversSameRange() && !hasKey() && isBeyondChance;
        return sharesValues() && !hasManyLoops() && (hasNames() || haveSameNumbers);
    }

    /** Whether each value always stands beside the same other value, like an id beside its name. */
    boolean isOneToOne() {
        return isOneToOne(left, right);
    }

    private static boolean isOneToOne(ColumnValues one, ColumnValues other) {
        return one.distinct() == other.distinct()
                && IntStream.range(0, one.cells.size())
                                .mapToObj(row -> List.of(one.cells.get(row), other.cells.get(row)))
                                .distinct()
                                .count()
                        == one.distinct();
    }

    /**
     * Whether this pair is clearly more likely than a rival to contain the ends of the edges.
     *
     * @param isFirst whether these are the first columns, where most tables have their ends
     */
    boolean beats(ColumnPair rival, boolean isFirst) {
        boolean isSeparate = !contains(rival.left) && !contains(rival.right);
        if (isSeparate && common == rival.common && isOneToOne(left, rival.left) && isOneToOne(right, rival.right)) {
            return left.index < rival.left.index; // both pairs give the same graph
        }
        boolean fitsRangeBetter = coversSameRange() && rival.rangeOverlap < OTHER_RANGE;
        boolean sharesFarMore = common >= CLEAR_FACTOR * rival.common;
        if (isSeparate && hasNames() && !rival.hasNames()) {
            return isConvincing();
        } else if (rival.loops == 0 && (isSeparate || loops > 0)) {
            return !hasKey() && (fitsRangeBetter && rival.hasKey() || sharesFarMore && !isSeparate);
        }
        boolean isOnlyOneWithoutLoops = loops == 0 && (isFirst ? rival.loops > 0 : rival.hasManyLoops());
        return fitsRangeBetter || sharesFarMore || isOnlyOneWithoutLoops && coversSameRange();
    }

    /** Whether these columns may share values by accident, beside a bipartite graph with many more nodes in two other columns. */
    boolean isIncidentalTo(ColumnPair sides) {
        boolean hasFewerValues = 2 * fewestValues() <= sides.fewestValues();
        if (sides.hasSeparateSides()) {
            return !coversSameRange() || hasManyLoops() && (sides.hasNames() || hasFewerValues);
        }
        boolean isWeak = hasManyLoops()
                || rangeOverlap < OTHER_RANGE
                        && (loops > 0 || sides.hasKey() || fewestValues() <= ColumnValues.LABELS_MAX);
        return isWeak && hasFewerValues;
    }
}
