package dsim.algorithms.arbitrage.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeeTest {

    /// A fee of 20 % exactly uses up a rate of 1.25, so the exchange has the weight 0.
    @ParameterizedTest
    @CsvSource({"0, 1", "0.2, 1.25", "0.5, 2"})
    void weighsAsMuchAsTheRateThatItUsesUp(double share, BigDecimal rate) {
        Fee fee = new Fee(share);

        assertEquals(1, fee.deductedFrom(rate).doubleValue());
        assertEquals(Math.log(rate.doubleValue()), fee.cost(), 1e-15);
    }
}
