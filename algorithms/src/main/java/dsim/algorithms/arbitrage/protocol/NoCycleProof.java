package dsim.algorithms.arbitrage.protocol;

import java.util.Arrays;
import java.util.function.IntToDoubleFunction;

/// Spares a [BellmanFordSearch] that would find nothing. If distances exist that no exchange can shorten, there is no
/// negative cycle. The distances of the last proof mostly still fit after a quote, so a proof takes about one round.
///
/// Unlike [Potentials], it need not be told which costs have changed. So it suits fees that depend on all prices.
final class NoCycleProof {

    private static final int ROUNDS_MAX = 8;

    private final Rates rates;
    private double[] distances = new double[0];

    NoCycleProof(Rates rates) {
        this.rates = rates;
    }

    /// Tries to prove that no cycle has a negative cost. If that fails, there may still be none.
    ///
    /// @param cost the cost of the exchange with a [number][Rates#step]
    boolean holds(IntToDoubleFunction cost) {
        if (distances.length < rates.size()) {
            distances = Arrays.copyOf(distances, rates.size());
        }
        for (int round = 0; round < ROUNDS_MAX; round++) {
            if (!relax(cost)) {
                return true;
            }
        }
        Arrays.fill(distances, 0); // a negative cycle would lower them without end, at the cost of precision
        return false;
    }

    /// Relaxes each exchange once, and says whether a distance has changed.
    private boolean relax(IntToDoubleFunction cost) {
        boolean hasChanged = false;
        for (int from = 0; from < distances.length; from++) {
            for (int to : rates.neighbours(from)) {
                double distance = distances[from] + cost.applyAsDouble(Rates.step(from, to));
                if (distance < distances[to]) {
                    distances[to] = distance;
                    hasChanged = true;
                }
            }
        }
        return hasChanged;
    }
}
