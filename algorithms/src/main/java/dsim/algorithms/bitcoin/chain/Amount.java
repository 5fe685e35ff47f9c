package dsim.algorithms.bitcoin.chain;

import java.math.BigDecimal;

/// Amounts of money in satoshi: a bitcoin has 100,000,000.
public final class Amount {

    public static final long COIN = 100_000_000;

    /// Upper limit for the number of all coins.
    public static final long MAX = 21_000_000 * COIN;

    private static final int DECIMALS = 8;

    private Amount() {}

    /// Whether an amount is between 0 and [#MAX].
    public static boolean isInRange(long satoshi) {
        return satoshi >= 0 && satoshi <= MAX;
    }

    /// An amount in bitcoins with eight decimals, such as `50.00000000`.
    public static String inBitcoins(long satoshi) {
        return BigDecimal.valueOf(satoshi, DECIMALS).toPlainString();
    }
}
