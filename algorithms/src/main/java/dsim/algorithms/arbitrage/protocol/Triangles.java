package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the best cycle of three exchanges, whether it pays or not. Finding the best cycle of any length would be
/// NP-hard.
final class Triangles {

    /// The same triangle must not beat itself because its costs were added in another order.
    private static final double ROUNDING = 1e-13;

    private final Rates rates;
    private final List<Integer> cheaper = new ArrayList<>();
    private boolean needsFullScan = true;
    private double bestCost = Rates.IMPOSSIBLE;
    private int bestStep;
    private int bestThird;

    Triangles(Rates rates) {
        this.rates = rates;
    }

    void onCheaper(int step) {
        needsFullScan |= cheaper.size() > rates.size();
        if (!needsFullScan) {
            cheaper.add(step);
        }
    }

    /// Forgets the triangles that [#better] has returned.
    void reset() {
        bestCost = Rates.IMPOSSIBLE;
        needsFullScan = true;
    }

    /// The best triangle at the current prices, if it beats all triangles that this method has returned before.
    Optional<Cycle> better() {
        double before = bestCost;
        if (needsFullScan) {
            scanAll();
        } else {
            cheaper.forEach(this::scan);
        }
        cheaper.clear();
        needsFullScan = false;
        return bestCost < before
                ? Optional.of(new Cycle(ImmutableList.of(
                        rates.offer(bestStep),
                        rates.offer(Rates.step(Rates.to(bestStep), bestThird)),
                        rates.offer(Rates.step(bestThird, Rates.from(bestStep))))))
                : Optional.empty();
    }

    private void scanAll() {
        for (int from = 0; from < rates.size(); from++) {
            for (int to : rates.neighbours(from)) {
                if (from < to) { // every triangle has such a step
                    scan(Rates.step(from, to));
                }
            }
        }
    }

    private void scan(int step) {
        int from = Rates.from(step);
        int to = Rates.to(step);
        for (int third : rates.neighbours(rates.neighbours(from).length < rates.neighbours(to).length ? from : to)) {
            double cost = rates.cost(step) + rates.cost(Rates.step(to, third)) + rates.cost(Rates.step(third, from));
            if (cost < bestCost - ROUNDING) {
                bestCost = cost;
                bestStep = step;
                bestThird = third;
            }
        }
    }
}
