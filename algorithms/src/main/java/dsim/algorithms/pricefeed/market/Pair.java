package dsim.algorithms.pricefeed.market;

import com.google.common.base.Ascii;
import java.util.Optional;

/// Two currencies that are traded against each other. In `ETH/BTC`, ETH is the base, and its price is in BTC.
public record Pair(Currency base, Currency in) {

    public Pair {
        if (base.equals(in)) {
            throw new IllegalArgumentException("a pair needs two different currencies, not " + base + " and " + in);
        }
    }

    /// The pair with a name such as `ETH/BTC`; empty if the name has another form.
    public static Optional<Pair> named(String name) {
        int slash = name.indexOf('/');
        String base = name.substring(0, Math.max(0, slash));
        String in = name.substring(slash + 1);
        return Currency.isCode(base) && Currency.isCode(in) && !base.equals(in)
                ? Optional.of(new Pair(Currency.of(base), Currency.of(in)))
                : Optional.empty();
    }

    /// Reads a pair that a user has typed, perhaps all in lower case.
    public static Pair parse(String typed) {
        return named(typed.equals(Ascii.toLowerCase(typed)) ? Ascii.toUpperCase(typed) : typed)
                .orElseThrow(() -> new IllegalArgumentException(
                        "expected two currencies with a slash, such as ETH/BTC, found '" + typed + "'"));
    }

    public Pair reversed() {
        return new Pair(in, base);
    }

    @Override
    public String toString() {
        return base + "/" + in;
    }
}
