package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableSortedSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/// Spreads the nodes of a ring just enough that they do not overlap. Whatever lies between two nodes stays between
/// them.
final class Ring {

    /// The distance of neighbours that leaves room for their labels, as a share of a turn.
    private static final double GAP = 0.06;

    private static final int ROUNDS = 200;

    /// The drawn turn of each true one, with a further node before 0 and after 1.
    private final NavigableMap<Double, Double> drawn = new TreeMap<>();

    Ring(Collection<Double> turns) {
        List<Double> sorted = ImmutableSortedSet.copyOf(turns).asList();
        double[] spread = sorted.stream().mapToDouble(Double::doubleValue).toArray();
        int count = spread.length;
        double gap = Math.min(GAP, 0.9 / Math.max(1, count));
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < count; i++) {
                int next = (i + 1) % count;
                double lacking = Math.max(0, gap - (spread[next] + (next == 0 ? 1 : 0) - spread[i]));
                spread[i] -= lacking / 2;
                spread[next] += lacking / 2;
            }
        }
        for (int i = 0; i < count; i++) {
            drawn.put(sorted.get(i), spread[i]);
        }
        if (count > 0) {
            drawn.put(sorted.get(count - 1) - 1, spread[count - 1] - 1);
            drawn.put(sorted.getFirst() + 1, spread[0] + 1);
        }
    }

    /// Where a turn from 0 to 1 is drawn.
    double drawn(double turn) {
        Map.Entry<Double, Double> after = drawn.higherEntry(turn);
        if (after == null) {
            return turn;
        }
        Map.Entry<Double, Double> before = Objects.requireNonNull(drawn.floorEntry(turn));
        double share = (turn - before.getKey()) / (after.getKey() - before.getKey());
        return before.getValue() + share * (after.getValue() - before.getValue());
    }
}
