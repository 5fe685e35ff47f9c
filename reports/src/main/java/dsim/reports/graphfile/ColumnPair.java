package dsim.reports.graphfile;

import static dsim.reports.graphfile.ColumnValues.equalPairs;
import static dsim.reports.graphfile.ColumnValues.pairsAmong;

import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.primitives.Booleans;
import java.util.Set;
import java.util.stream.IntStream;

/// The signs that two columns are the ends of edges. Weights, rounds and ids also share values with numbered nodes. But
/// they usually cover another range, and they form as many loops and repeated edges as chance predicts, whereas a graph
/// has far fewer or far more.
final class ColumnPair {
    private static final int COMMON_MIN = 3;

    /// The least share of all values of two columns of nodes that occur in both.
    private static final double COMMON_SHARE_MIN = 0.1;

    /// Two columns cover the same range if this share of each column's numbers lies within the other column's range.
    private static final double SAME_RANGE = 0.7;

    /// A count is unlikely if it differs by this factor from its expected value.
    private static final double CHANCE_FACTOR = 4;

    /// The weight of a strong sign. A weak sign weighs 1.
    private static final int STRONG = 2;

    /// The weight of a strong sign and a weak sign together.
    private static final int PLAUSIBLE = 3;

    /// Shared names outweigh all other signs, because only numbers are shared by chance.
    private static final int SHARED_NAMES = 7;

    /// A tree has about one node per edge. Columns with more values per row, like the starts and ends of contacts, form
    /// only fragments.
    private static final double NODES_PER_EDGE_MAX = 1.25;

    final ColumnValues left;
    final ColumnValues right;

    /// The weight of the signs that these columns are the ends.
    final int evidence;

    private final Set<String> common;

    /// The number of rows in which both cells are equal.
    private final long loops;

    ColumnPair(ColumnValues left, ColumnValues right) {
        this.left = left;
        this.right = right;
        this.common = Sets.intersection(left.values.elementSet(), right.values.elementSet())
                .immutableCopy();
        this.loops = rows().filter(row -> left.cells.get(row).equals(right.cells.get(row)))
                .count();
        this.evidence = weighSigns();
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

    int fewestValues() {
        return Math.min(left.distinct(), right.distinct());
    }

    private int weighSigns() {
        boolean areSorted = left.isSorted() && right.isSorted();
        if (areSorted && mayBeTree() && (left.namesParents() || right.namesParents())) {
            return STRONG; // only a title tells a tree that is numbered level by level from two counters
        } else if (isOneToOne() || areSorted) {
            return loops == 0 && hasSameNodes() ? 1 : 0; // a path, or two counters
        } else if (hasNames() && sharesValues()) {
            return SHARED_NAMES;
        } else if (hasNames() && !hasKey() && fewestValues() > ColumnValues.LABELS_MAX) {
            return PLAUSIBLE; // two sides, like actors and films
        }
        Multiset<String> edges = left.beside(right);
        boolean mayBeConnected = distinct() <= NODES_PER_EDGE_MAX * edges.size();
        boolean sharesByDesign = mayBeConnected && sharesValues() && sharesByDesign(edges);
        boolean areAlike = mayBeConnected && hasSameNodes() && (sharesByDesign || left.hasHubs() == right.hasHubs());
        int strongSigns = Booleans.countTrue(sharesByDesign, hasUnlikelyRepetitions(edges));
        int weakSigns = Booleans.countTrue(areAlike, left.hasHubs() || right.hasHubs());
        return STRONG * strongSigns + weakSigns;
    }

    boolean sharesValues() {
        return common.size() >= COMMON_MIN && common.size() >= COMMON_SHARE_MIN * distinct();
    }

    /// Weights that share values with the nodes usually equal the node of their row now and then.
    boolean sharesValuesWithoutLoops() {
        return loops == 0 && sharesValues();
    }

    /// Whether the columns may form a sparse graph of names, in which only a few nodes occur on both sides.
    boolean sharesRareNames() {
        return hasNames()
                && !left.isAttribute()
                && !right.isAttribute()
                && common.size() >= COMMON_MIN
                && loops == 0
                && !isOneToOne()
                && 2 * fewestValues() > left.cells.size();
    }

    private int distinct() {
        return left.distinct() + right.distinct() - common.size();
    }

    private boolean hasSameNodes() {
        return sharesValues() && Math.min(left.shareInRangeOf(right), right.shareInRangeOf(left)) >= SAME_RANGE;
    }

    /// Whether the values alone show that both columns contain the same nodes.
    boolean isConvincing() {
        return hasSameNodes() && isPlausible();
    }

    /// Whether the columns could link the same nodes, however weak the signs are. Weights in the range of the nodes
    /// often form both loops and repeated edges.
    boolean mayBeGraph() {
        boolean looksRandom = loops > 0 && equalPairs(left.beside(right)) > 0;
        return (mayBeTree() && !common.isEmpty()) || (hasSameNodes() && evidence > 0 && !looksRandom);
    }

    /// Whether a column of weights could show the same signs. Loops count as a weak sign against a graph.
    boolean mayBeChance() {
        return evidence - (loops > 0 ? 1 : 0) < PLAUSIBLE;
    }

    boolean mayBeTree() {
        return loops == 0 && distinct() == left.cells.size() + 1;
    }

    boolean hasOneWeakSignAtMost() {
        return evidence <= 1;
    }

    boolean isPlausible() {
        return evidence >= PLAUSIBLE;
    }

    boolean beats(ColumnPair rival) {
        return evidence > rival.evidence || (evidence == rival.evidence && loops == 0 && rival.loops > 0);
    }

    /// Whether the shared values stand in their rows as chance would not put them.
    private boolean sharesByDesign(Multiset<String> edges) {
        double equalCells = common.stream()
                .mapToDouble(value -> (double) left.values.count(value) * right.values.count(value))
                .sum();
        double loopsByChance = equalCells / edges.size();
        long returned = right.beside(left).stream().filter(edges::contains).count() - loops;
        boolean listsBothDirections = left.values.equals(right.values)
                || (2 * returned > edges.size() && returned > CHANCE_FACTOR * loopsByChance * loopsByChance);
        return isOrdered() || listsBothDirections || isUnlikely((double) loops, loopsByChance);
    }

    /// Whether the lower number is always in the same column, as in many lists of undirected edges.
    private boolean isOrdered() {
        return left.isNumeric()
                && right.isNumeric()
                && (rows().allMatch(row -> left.numberIn(row) <= right.numberIn(row))
                        || rows().allMatch(row -> left.numberIn(row) >= right.numberIn(row)));
    }

    private boolean hasUnlikelyRepetitions(Multiset<String> edges) {
        double byChance = equalPairs(left.values) * equalPairs(right.values) / pairsAmong(left.cells.size());
        return isUnlikely(equalPairs(edges), byChance);
    }

    private static boolean isUnlikely(double seen, double byChance) {
        return Math.max(seen, byChance) >= CHANCE_FACTOR * (Math.min(seen, byChance) + 1);
    }

    /// Whether both columns name the same thing in each row, so that no node would have more than two links.
    boolean isOneToOne() {
        return left.distinct() == right.distinct() && left.determines(right);
    }

    /// Whether these columns only describe the nodes in two earlier columns, such as by their names.
    boolean describes(ColumnPair ids) {
        return ids.left.index < left.index
                && !ids.left.isKey()
                && ids.left.determines(left)
                && ids.right.index < right.index
                && ids.right.determines(right);
    }

    private IntStream rows() {
        return IntStream.range(0, left.cells.size());
    }
}
