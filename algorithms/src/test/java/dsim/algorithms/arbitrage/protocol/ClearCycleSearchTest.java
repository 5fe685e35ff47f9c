package dsim.algorithms.arbitrage.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The oracle keeps nothing between two quotes: it computes all errors again, and runs Bellman–Ford.
class ClearCycleSearchTest {

    private static final int CURRENCIES = 7;

    @Test
    @Tag("proof")
    void findsWhatASearchFromScratchFinds() {
        int found = 0;
        int searches = 0;
        for (int seed = 0; seed < 30; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            double[] values =
                    random.doubles(CURRENCIES, -3, 3).map(StrictMath::exp).toArray();
            List<Integer> changes = new ArrayList<>();
            Rates rates = new Rates(QuoteBoardTest.RULES, Fee.NONE, CURRENCIES, _ -> {}, changes::add);
            ClearCycleSearch search = new ClearCycleSearch(rates);
            for (int micros = 0; micros < 300; micros++) {
                Quote quote = drawn(random, values, micros, 2 + seed % 5);
                rates.put(rates.market(quote), quote, quote.micros());
                rates.expire(micros - 15);
                changes.forEach(search::onChange);
                changes.clear();

                Optional<Cycle> expected = fromScratch(rates);

                assertEquals(expected, search.cycle(), "seed " + seed + ", quote " + micros);
                found += expected.isPresent() ? 1 : 0;
                searches++;
            }
        }
        assertTrue(found > searches / 20 && found < searches * 19 / 20, found + " of " + searches + " found a cycle");
    }

    /// A quotient of two values, mostly with the usual number of digits, and sometimes 3 % too high.
    private static Quote drawn(SplittableRandom random, double[] values, long micros, int usualDigits) {
        int base = random.nextInt(CURRENCIES);
        int in = (base + random.nextInt(1, CURRENCIES)) % CURRENCIES;
        double price = values[base] / values[in] * (random.nextInt(30) == 0 ? 1.03 : 1);
        int digits = random.nextInt(20) == 0 ? random.nextInt(1, 9) : usualDigits;
        double rounded =
                BigDecimal.valueOf(price).round(new MathContext(digits)).doubleValue();
        return new Quote(micros, new Currency(base), new Currency(in), rounded);
    }

    private static Optional<Cycle> fromScratch(Rates rates) {
        Map<Integer, Double> fees = new HashMap<>();
        List<Step> charged = rates.offers();
        for (int i = 0; i < 100; i++) {
            double[] errors = Rounding.errors(Rounding.quotes(charged));
            for (int k = 0; k < errors.length; k++) {
                fees.merge(rates.numberOf(charged.get(k)), errors[k], Math::max);
            }
            Optional<Cycle> cycle =
                    new BellmanFordSearch(rates, step -> rates.cost(step) + fees.getOrDefault(step, 0.0), 0).cycle();
            if (cycle.isEmpty() || !Gain.of(cycle.get()).mayBeRounding()) {
                return cycle;
            }
            charged = cycle.get().steps();
        }
        return Optional.empty();
    }
}
