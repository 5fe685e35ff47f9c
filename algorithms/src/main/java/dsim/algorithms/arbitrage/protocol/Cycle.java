package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithms.pricefeed.market.Currency;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Collectors;

/// A sequence of exchanges that returns to its first currency and passes each currency once, in trading order. It
/// begins with the dollar if it contains it, otherwise with the alphabetically first currency, so that the same
/// opportunity always has the same text.
///
/// @param steps at least two; each sells what the previous one bought
public record Cycle(ImmutableList<Step> steps) {

    /// Fewer steps first, then the larger factor, then alphabetical order.
    static final Comparator<Cycle> BETTER_FIRST = Comparator.<Cycle>comparingInt(
                    cycle -> cycle.steps().size())
            .thenComparing(Cycle::factor, Comparator.reverseOrder())
            .thenComparing(Cycle::route);

    private static final Currency USD = Currency.of("USD");

    /// Rotates the steps to the canonical beginning.
    public Cycle {
        int first = 0;
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            if (!step.to().equals(steps.get((i + 1) % steps.size()).from())) {
                throw new IllegalArgumentException("a step gives away what the one before got: " + steps);
            }
            if (isBefore(step.from(), steps.get(first).from())) {
                first = i;
            }
        }
        if (steps.size() < 2) {
            throw new IllegalArgumentException("a cycle has at least two steps: " + steps);
        }
        if (first > 0) {
            steps = ImmutableList.<Step>builder()
                    .addAll(steps.subList(first, steps.size()))
                    .addAll(steps.subList(0, first))
                    .build();
        }
    }

    private static boolean isBefore(Currency one, Currency other) {
        return !other.equals(USD) && (one.equals(USD) || one.compareTo(other) < 0);
    }

    /// The currencies in trading order; the last is exchanged for the first. Equal lists are the same opportunity.
    public ImmutableList<Currency> currencies() {
        ImmutableList.Builder<Currency> currencies = ImmutableList.builderWithExpectedSize(steps.size());
        for (int i = 0; i < steps.size(); i++) {
            currencies.add(steps.get(i).from());
        }
        return currencies.build();
    }

    /// The amount obtained for one unit after all fees, to 34 digits.
    public BigDecimal factor() {
        return product(false).divide(product(true), MathContext.DECIMAL128);
    }

    /// The factor minus one. Exact but for one rounding, also where it is tiny.
    public double profit() {
        BigDecimal got = product(false);
        BigDecimal paid = product(true);
        return got.subtract(paid).divide(paid, MathContext.DECIMAL64).doubleValue();
    }

    /// The natural logarithm of the factor.
    public double logFactor() {
        return StrictMath.log1p(profit());
    }

    private BigDecimal product(boolean ofPurchases) {
        BigDecimal product = BigDecimal.ONE;
        for (Step step : steps) {
            if (step.isPurchase() == ofPurchases) {
                product = product.multiply(step.price());
            }
            if (!ofPurchases) {
                product = step.fee().deductedFrom(product);
            }
        }
        return product;
    }

    /// The currencies, such as `USD → EUR → CAD → USD`.
    public String route() {
        return currencies().stream().map(Currency::toString).collect(Collectors.joining(" → ")) + " → "
                + steps.getFirst().from();
    }

    @Override
    public String toString() {
        return route() + " × " + factor().round(new MathContext(13)).toPlainString();
    }

    /// Whether another cycle of the same route differs only in the times of its quotes.
    boolean hasPricesOf(Cycle other) {
        for (int i = 0; i < steps.size(); i++) {
            Step own = steps.get(i);
            Step others = other.steps.get(i);
            if (own.isInverse() != others.isInverse()
                    || own.quote().price() != others.quote().price()
                    || !Objects.equals(own.quote().offer(), others.quote().offer())) {
                return false;
            }
        }
        return true;
    }

    /// Whether the prices were quoted at different times.
    public boolean mixesTimes() {
        return steps.stream().map(step -> step.quote().micros()).distinct().count() > 1;
    }

    /// Whether the prices come from an exchange.
    public boolean isExact() {
        return steps.getFirst().quote().offer().isExact();
    }

    public Cycle beforeFees() {
        return new Cycle(
                ImmutableList.copyOf(Lists.transform(steps, step -> new Step(step.quote(), step.isInverse()))));
    }

    /// The fee below which the cycle pays. It is negative if the cycle loses even without a fee.
    public double breakEvenFee() {
        return 1 - StrictMath.pow(beforeFees().factor().doubleValue(), -1.0 / steps.size());
    }

    /// The largest amount of the first currency that can go round at these prices; 0 if it is unknown.
    public double capacity() {
        double capacity = Double.POSITIVE_INFINITY;
        double perUnit = 1;
        for (Step step : steps) {
            capacity = Math.min(capacity, step.capacity() / perUnit);
            perUnit *= step.rate().doubleValue();
        }
        return capacity;
    }
}
