package dsim.algorithms.arbitrage.protocol;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/// Proves that no cycle is profitable without enumerating cycles: assigns a potential to each currency such that no
/// exchange costs less than the difference of its potentials. Exchanges that become cheaper are settled one by one:
/// potentials are lowered along the exchanges that follow, the lowest first. If that would lower the potential where it
/// began, a cycle is profitable, and the exchange stays unsettled.
///
/// Source: S. Cotton, O. Maler, _Fast and Flexible Difference Constraint Propagation for DPLL(T)_, SAT 2006, based on
/// Johnson's potentials (J. ACM 24(1), 1977). The effort depends on the currencies affected, not on the size of the
/// table.
final class Potentials {

    private final Rates rates;
    private final double slack;
    private final NavigableSet<Integer> unsettled = new TreeSet<>();
    private final BitSet held = new BitSet();

    /// For each unsettled exchange, a path from its end back to its beginning with which it forms a negative cycle.
    private final Map<Integer, int[]> waysBack = new HashMap<>();

    private double[] values = new double[0];
    private double[] falls = new double[0];
    private boolean[] isFinal = new boolean[0];
    private int[] reachedBy = new int[0];
    private int[] touched = new int[0];
    private int touchedCount;

    /// Potentials for a table.
    ///
    /// @param slack tolerance for rounding
    Potentials(Rates rates, double slack) {
        this.rates = rates;
        this.slack = slack;
    }

    /// Marks an exchange that has become cheaper.
    void unsettle(int step) {
        unsettled.add(step);
    }

    /// Excludes an exchange from all cycles.
    void hold(int step) {
        held.set(step);
        unsettled.remove(step);
    }

    /// Includes an exchange again.
    void release(int step) {
        held.clear(step);
        unsettled.add(step);
    }

    boolean isHeld(int step) {
        return held.get(step);
    }

    /// The unsettled exchanges. Every profitable cycle without excluded exchanges contains one of them.
    Set<Integer> unsettled() {
        return unsettled;
    }

    /// Settles exchanges as far as possible; true if none is left.
    boolean settle() {
        if (values.length < rates.size()) {
            int size = rates.size();
            values = Arrays.copyOf(values, size);
            falls = Arrays.copyOf(falls, size);
            isFinal = Arrays.copyOf(isFinal, size);
            reachedBy = Arrays.copyOf(reachedBy, size);
            touched = Arrays.copyOf(touched, size);
        }
        for (Iterator<Integer> steps = unsettled.iterator(); steps.hasNext(); ) {
            int step = steps.next();
            if (held.get(step) || (!hasWayBack(step) && settle(step))) {
                steps.remove();
            }
        }
        if (unsettled.isEmpty()) {
            waysBack.clear();
        }
        return unsettled.isEmpty();
    }

    /// Whether the negative cycle that kept an exchange unsettled still exists.
    private boolean hasWayBack(int step) {
        int[] way = waysBack.isEmpty() ? null : waysBack.get(step);
        if (way == null) {
            return false;
        }
        double cost = rates.cost(step);
        for (int each : way) {
            cost += counts(each) ? rates.cost(each) : Rates.IMPOSSIBLE;
        }
        if (cost < -slack) {
            return true;
        }
        waysBack.remove(step);
        return false;
    }

    private boolean settle(int step) {
        int source = Rates.from(step);
        double fall = values[source] + rates.cost(step) - values[Rates.to(step)];
        if (!(fall < -slack)) {
            return true;
        }
        touchedCount = 0;
        touch(Rates.to(step), fall);
        boolean settles = true;
        for (int lowest = lowest(); settles && lowest >= 0; lowest = lowest()) {
            isFinal[lowest] = true;
            settles = lower(lowest, source);
            if (!settles) {
                waysBack.put(step, way(lowest, step));
            }
        }
        for (int i = 0; i < touchedCount; i++) {
            int slot = touched[i];
            if (settles) {
                values[slot] += falls[slot];
            }
            isFinal[slot] = false;
            falls[slot] = 0;
        }
        return settles;
    }

    /// The path from the end of an exchange to its beginning, which is one exchange from the given slot.
    private int[] way(int last, int step) {
        int[] way = new int[touchedCount + 1];
        int count = 0;
        way[count++] = Rates.step(last, Rates.from(step));
        for (int slot = last; slot != Rates.to(step); slot = Rates.from(reachedBy[slot])) {
            way[count++] = reachedBy[slot];
        }
        return Arrays.copyOf(way, count);
    }

    private void touch(int slot, double fall) {
        if (falls[slot] == 0) {
            touched[touchedCount++] = slot;
        }
        falls[slot] = fall;
    }

    /// The slot with the largest decrease that is not final yet; -1 if there is none.
    private int lowest() {
        int lowest = -1;
        for (int i = 0; i < touchedCount; i++) {
            int slot = touched[i];
            if (!isFinal[slot] && (lowest < 0 || falls[slot] < falls[lowest])) {
                lowest = slot;
            }
        }
        return lowest;
    }

    /// Lowers the potentials that are one exchange away; false if that includes the source.
    private boolean lower(int from, int source) {
        double[] costs = rates.costs();
        double value = values[from] + falls[from];
        int row = Rates.step(from, 0);
        for (int to : rates.neighbours(from)) {
            double fall = value + costs[row | to] - values[to];
            if (fall < falls[to] - slack && !isFinal[to] && counts(row | to)) {
                if (to == source) {
                    return false;
                }
                touch(to, fall);
                reachedBy[to] = row | to;
            }
        }
        return true;
    }

    private boolean counts(int step) {
        return !unsettled.contains(step) && !held.get(step);
    }
}
