package dsim.algorithms.arbitrage.protocol;

import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Offer;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.document.Numbers;
import java.math.BigDecimal;
import java.math.MathContext;

/// One exchange of a cycle.
///
/// @param quote the quote that prices it
/// @param isInverse whether the price currency is sold for the base, at the reciprocal price
public record Step(Quote quote, boolean isInverse, Fee fee) {

    public Step(Quote quote, boolean isInverse) {
        this(quote, isInverse, Fee.NONE);
    }

    /// The currency that is sold.
    public Currency from() {
        return isInverse ? quote.in() : quote.base();
    }

    /// The currency that is bought.
    public Currency to() {
        return isInverse ? quote.base() : quote.in();
    }

    private boolean isAsk() {
        return quote.offer().side() == Offer.Side.ASK;
    }

    /// The pair as it was published.
    public Pair pair() {
        return isAsk() ? new Pair(quote.in(), quote.base()) : new Pair(quote.base(), quote.in());
    }

    /// Whether the step buys the base of its [#pair], so that the amount is divided by the price.
    public boolean isPurchase() {
        return isInverse != isAsk();
    }

    public double publishedPrice() {
        return isAsk() ? quote.offer().price() : quote.price();
    }

    /// The JSON field `market`. For a table, scripts rely on getting an ask as the reversed pair at the reciprocal
    /// price.
    public String marketInJson() {
        return quote.offer().isExact() ? pair().toString() : quote.market();
    }

    /// The price of the [#marketInJson].
    public double priceInJson() {
        return quote.offer().isExact() ? publishedPrice() : quote.price();
    }

    /// The published price as its shortest decimal.
    public BigDecimal price() {
        return BigDecimal.valueOf(publishedPrice());
    }

    /// The amount obtained for one unit, after the fee. A reciprocal has 17 digits.
    public BigDecimal rate() {
        return fee.deductedFrom(isPurchase() ? BigDecimal.ONE.divide(price(), new MathContext(17)) : price());
    }

    /// The amount obtained for an amount, after the fee, to 34 digits.
    public BigDecimal exchange(BigDecimal amount) {
        BigDecimal net = fee.deductedFrom(amount);
        return isPurchase()
                ? net.divide(price(), MathContext.DECIMAL128)
                : net.multiply(price(), MathContext.DECIMAL128);
    }

    /// The largest amount that can be exchanged at this price, in the currency that is sold; 0 if it is unknown.
    double capacity() {
        return quote.offer().size() * (isPurchase() ? publishedPrice() : 1);
    }

    /// The published price with its pair, such as `buy ETH/BTC at 0.0231`.
    public String source() {
        if (quote.offer().side() == Offer.Side.NEITHER) {
            return pair() + " " + Numbers.significant(publishedPrice(), 6) + (isInverse ? ", inverted" : "");
        }
        return (isPurchase() ? "buy " : "sell ") + pair() + " at " + Numbers.significant(publishedPrice(), 12);
    }

    /// Recordings contain this form.
    @Override
    public String toString() {
        return "Step[quote=" + quote + ", isInverse=" + isInverse + "]";
    }
}
