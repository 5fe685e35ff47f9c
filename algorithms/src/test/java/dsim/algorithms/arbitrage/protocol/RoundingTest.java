package dsim.algorithms.arbitrage.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A rounded price is off by at most half a unit of its last digit. The rows give these halves, or 0 for exact prices.
class RoundingTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1.2345 0.8765 151.23 | 0.00005 0.00005 0.005
            1.2345 0.9 151.2     | 0.00005 0.00005 0.005
            1.1 1.2 151.2        | 0.05 0.05 0.05
            1.1 0.905 0.125      | 0.005 0.0005 0.0005
            1.1 0.905            | 0.005 0.0005
            1.1 1.25 0.905       | 0 0 0
            """)
    void allowsHalfOfTheLastDigit(String prices, String halves) {
        List<Quote> quotes = numbers(prices).stream()
                .map(price -> new Quote(0, new Currency(0), new Currency(1), price))
                .toList();

        double[] errors = Rounding.errors(quotes);

        for (int i = 0; i < quotes.size(); i++) {
            double price = quotes.get(i).price();
            double half = numbers(halves).get(i);
            double ofFloats = half == 0 ? 0 : Math.ulp(1f);
            assertEquals(Math.log(price / (price - half)) + ofFloats, errors[i], 1e-12, "price " + price);
        }
    }

    private static List<Double> numbers(String row) {
        return Splitter.on(' ').splitToStream(row).map(Double::valueOf).toList();
    }
}
