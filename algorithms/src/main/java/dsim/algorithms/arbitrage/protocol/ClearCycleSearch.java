package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dsim.algorithms.arbitrage.protocol.Rounding.Digits;
import dsim.algorithms.arbitrage.protocol.Rounding.Precision;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Searches for a cycle that pays although each exchange is charged the [rounding error][Rounding] of its own price. In
/// a table of rounded prices, this search follows every quote. So it keeps the digits and the error of each price until
/// they change.
final class ClearCycleSearch {

    private static final int SEARCHES_MAX = 100;

    private final Rates rates;
    private final NoCycleProof proof;

    /// The digits of the price of each exchange by its [number][Rates#step]; null if it is impossible.
    private @Nullable Digits[] digits = new Digits[0];

    /// The rounding error of each possible exchange, at the [#precision] of the table.
    private double[] errors = new double[0];

    private @Nullable Precision precision;

    /// The exchanges whose prices have changed since the last search.
    private final BitSet changed = new BitSet();

    /// How many exchanges have a price of each length.
    private final Multiset<Digits> lengths = LinkedHashMultiset.create();

    ClearCycleSearch(Rates rates) {
        this.rates = rates;
        this.proof = new NoCycleProof(rates);
    }

    /// Notes that an exchange has another price, or has become possible or impossible.
    void onChange(int step) {
        changed.set(step);
    }

    /// Searches among the current rates, of which at least one must be possible.
    Optional<Cycle> cycle() {
        updateErrors();
        if (proof.holds(step -> rates.cost(step) + errors[step])) {
            return Optional.empty();
        }
        double[] fees = errors.clone();
        for (int i = 0; i < SEARCHES_MAX; i++) {
            Optional<Cycle> cycle = new BellmanFordSearch(rates, step -> rates.cost(step) + fees[step], 0).cycle();
            if (cycle.isEmpty() || !Gain.of(cycle.get()).mayBeRounding()) {
                return cycle;
            }
            List<Step> steps = cycle.get().steps(); // these prices have fewer digits than the rest of the table
            double[] ownErrors = Rounding.errors(Rounding.quotes(steps));
            for (int k = 0; k < ownErrors.length; k++) {
                int step = rates.numberOf(steps.get(k));
                fees[step] = Math.max(fees[step], ownErrors[k]);
            }
        }
        return Optional.empty();
    }

    private void updateErrors() {
        if (errors.length < rates.costs().length) {
            digits = Arrays.copyOf(digits, rates.costs().length);
            errors = Arrays.copyOf(errors, rates.costs().length);
        }
        for (int step = changed.nextSetBit(0); step >= 0; step = changed.nextSetBit(step + 1)) {
            updateDigits(step);
        }
        Precision now = Precision.of(lengths);
        if (!now.equals(precision)) {
            precision = now;
            rates.offers().forEach(offer -> changed.set(rates.numberOf(offer)));
        }
        for (int step = changed.nextSetBit(0); step >= 0; step = changed.nextSetBit(step + 1)) {
            Digits length = digits[step];
            errors[step] = length == null ? 0 : now.error(rates.quote(step).price(), length);
        }
        changed.clear();
    }

    private void updateDigits(int step) {
        Digits before = digits[step];
        if (before != null) {
            lengths.remove(before);
        }
        digits[step] = null;
        if (rates.cost(step) < Rates.IMPOSSIBLE) {
            Digits now = Digits.of(rates.quote(step).price());
            digits[step] = now;
            lengths.add(now);
        }
    }
}
