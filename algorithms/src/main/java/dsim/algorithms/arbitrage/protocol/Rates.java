package dsim.algorithms.arbitrage.protocol;

import dsim.algorithms.arbitrage.protocol.QuoteRules.Inverse;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The quotes in effect and the cost of each exchange: minus the logarithm of its rate, so that costs add up where
/// rates multiply. The cost includes the fee, and the tolerance of its price, so that the search never follows a mere
/// rounding error.
///
/// Currencies have slots from 0 in the order of their first quote. The exchange from slot a to slot b, and the pair
/// a/b, have the number `a << 10 | b`. Stored in plain arrays because this is the hot path of the detector.
final class Rates {

    /// The maximum number of currencies in a table or on an exchange.
    static final int MOST = 1 << 10;

    /// The maximum number of currencies of a price feed: malicious datagrams could name thousands.
    static final int MOST_OF_FEED = 256;

    /// The cost of an exchange without a quote.
    static final double IMPOSSIBLE = Double.POSITIVE_INFINITY;

    private static final int BITS = 10;
    private static final int MASK = MOST - 1;

    /// 2^32 divided by the golden ratio. Multiplying by it spreads similar numbers over the highest bits.
    private static final int SPREAD = 0x9e3779b9;

    private static final int NOBODY = -1;
    private static final int SLOTS_AT_FIRST = 4;
    private static final long NEVER = Long.MIN_VALUE;

    private final QuoteRules rules;
    private final Fee fee;
    private final double feeCost;
    private final int currenciesMax;

    /// Receives each exchange that has become cheaper.
    private final IntConsumer onCheaper;

    /// Receives each exchange whose price may have changed, also by a new or a removed quote.
    private final IntConsumer onChange;

    private final Map<Currency, Integer> slots = new HashMap<>();
    private final int[][] neighbours = new int[MOST][];
    private final Currency[] currencies = new Currency[MOST];
    private int size;

    private @Nullable Quote[] quotes = new Quote[SLOTS_AT_FIRST << BITS];

    /// Pairs that once had quotes for both directions with the same timestamp.
    private final BitSet oneWay = new BitSet();

    private double[] logs = new double[SLOTS_AT_FIRST << BITS];
    private long[] newest = filled(SLOTS_AT_FIRST << BITS, NEVER);
    private double[] costs = filled(SLOTS_AT_FIRST << BITS, IMPOSSIBLE);

    /// The [bits][#bit] of the pairs for which a quote has come or gone since [#takeRequoted].
    private long requoted;

    /// For each quote in effect, the time in microseconds from which its age counts.
    private long[] since = new long[SLOTS_AT_FIRST << BITS];

    /// The pairs with a quote in effect, as a linked list from the oldest quote to the newest.
    private int[] older = new int[SLOTS_AT_FIRST << BITS];

    private int[] newer = new int[SLOTS_AT_FIRST << BITS];
    private int oldestMarket = NOBODY;
    private int newestMarket = NOBODY;

    Rates(QuoteRules rules, Fee fee, int currenciesMax, IntConsumer onCheaper, IntConsumer onChange) {
        this.rules = rules;
        this.onCheaper = onCheaper;
        this.onChange = onChange;
        this.fee = fee;
        this.feeCost = fee.cost();
        this.currenciesMax = currenciesMax;
    }

    private static long[] filled(int length, long value) {
        long[] filled = new long[length];
        Arrays.fill(filled, value);
        return filled;
    }

    private static double[] filled(int length, double value) {
        double[] filled = new double[length];
        Arrays.fill(filled, value);
        return filled;
    }

    static int step(int from, int to) {
        return from << BITS | to;
    }

    static int from(int step) {
        return step >>> BITS;
    }

    static int to(int step) {
        return step & MASK;
    }

    private static int back(int step) {
        return step(to(step), from(step));
    }

    int size() {
        return size;
    }

    Currency currency(int slot) {
        return currencies[slot];
    }

    /// The cost of an exchange; [#IMPOSSIBLE] without a quote.
    double cost(int step) {
        return costs[step];
    }

    /// The part of each cost that is the fee.
    double feeCost() {
        return feeCost;
    }

    /// The costs of all exchanges, read-only. Another array after each new currency.
    double[] costs() {
        return costs;
    }

    /// The slot of a currency; -1 if it has none.
    int slot(Currency currency) {
        return slots.getOrDefault(currency, NOBODY);
    }

    /// The slots with which a slot has ever shared a quote, in ascending order; read-only. On an exchange, most
    /// currencies have only a few.
    int[] neighbours(int slot) {
        return neighbours[slot];
    }

    private void addNeighbour(int slot, int other) {
        int[] known = neighbours[slot];
        int at = -Arrays.binarySearch(known, other) - 1;
        if (at >= 0) {
            neighbours[slot] = Arrays.copyOf(known, known.length + 1);
            System.arraycopy(known, at, neighbours[slot], at + 1, known.length - at);
            neighbours[slot][at] = other;
        }
    }

    /// The number of the pair of a quote.
    ///
    /// @return -1 if there are too many currencies
    int market(Quote quote) {
        int from = slotOf(quote.base());
        int to = slotOf(quote.in());
        return from == NOBODY || to == NOBODY ? NOBODY : step(from, to);
    }

    private int slotOf(Currency currency) {
        int slot = slot(currency);
        if (slot != NOBODY || size == currenciesMax) {
            return slot;
        }
        if (size << BITS == costs.length) {
            grow(2 * costs.length);
        }
        slots.put(currency, size);
        neighbours[size] = new int[0];
        currencies[size] = currency;
        return size++;
    }

    private void grow(int length) {
        int before = costs.length;
        quotes = Arrays.copyOf(quotes, length);
        logs = Arrays.copyOf(logs, length);
        newest = Arrays.copyOf(newest, length);
        since = Arrays.copyOf(since, length);
        costs = Arrays.copyOf(costs, length);
        older = Arrays.copyOf(older, length);
        newer = Arrays.copyOf(newer, length);
        Arrays.fill(newest, before, length, NEVER);
        Arrays.fill(costs, before, length, IMPOSSIBLE);
    }

    /// Whether a newer quote of the pair was received before.
    boolean isOutdated(int market, long micros) {
        return micros < newest[market];
    }

    /// Records the timestamp of a quote, which may have expired.
    void recordTime(int market, long micros) {
        newest[market] = micros;
    }

    /// Replaces the quote of a pair. The age of the new quote counts from `sinceMicros`.
    void put(int market, Quote quote, long sinceMicros) {
        Quote before = quotes[market];
        if (before != null) {
            unlink(market);
        } else {
            addNeighbour(from(market), to(market));
            addNeighbour(to(market), from(market));
        }
        since[market] = sinceMicros;
        link(market);
        setQuote(market, quote);
        Quote opposite = quotes[back(market)];
        if (opposite != null && opposite.micros() == quote.micros()) {
            oneWay.set(market);
            oneWay.set(back(market));
        }
        if (before == null || before.price() != quote.price()) {
            logs[market] = StrictMath.log(quote.price());
            updateCosts(market);
        }
    }

    /// Removes all quotes whose age counts from an earlier time.
    void expire(long micros) {
        while (oldestMarket != NOBODY && since[oldestMarket] < micros) {
            remove(oldestMarket);
        }
    }

    /// Removes the quote of a pair, if it has one.
    void remove(int market) {
        if (quotes[market] != null) {
            unlink(market);
            setQuote(market, null);
            updateCosts(market);
        }
    }

    private void setQuote(int market, @Nullable Quote quote) {
        quotes[market] = quote;
        requoted |= bit(market);
    }

    /// One of 64 bits, which is the same for both directions of a pair. Several pairs may share a bit.
    static long bit(int step) {
        int pair = Math.min(step, back(step));
        return 1L << ((pair * SPREAD) >>> (Integer.SIZE - 6));
    }

    /// The [bits][#bit] of the pairs for which a quote has come or gone since the last call.
    long takeRequoted() {
        long bits = requoted;
        requoted = 0;
        return bits;
    }

    /// Whether any quote is in effect.
    boolean isQuoted() {
        return oldestMarket != NOBODY;
    }

    /// The time from which the age of the oldest quote counts. A quote must be in effect.
    long oldestMicros() {
        return since[oldestMarket];
    }

    /// Accepts any timestamps again. Quotes in effect stay.
    void forgetOrder() {
        for (int market = 0; market < newest.length; market++) {
            newest[market] = NEVER;
        }
    }

    /// Inserts a pair by its age, searching from the newest, where it nearly always belongs.
    private void link(int market) {
        int before = newestMarket;
        while (before != NOBODY && since[before] > since[market]) {
            before = older[before];
        }
        int after = before == NOBODY ? oldestMarket : newer[before];
        older[market] = before;
        newer[market] = after;
        if (before == NOBODY) {
            oldestMarket = market;
        } else {
            newer[before] = market;
        }
        if (after == NOBODY) {
            newestMarket = market;
        } else {
            older[after] = market;
        }
    }

    private void unlink(int market) {
        int before = older[market];
        int after = newer[market];
        if (before == NOBODY) {
            oldestMarket = after;
        } else {
            newer[before] = after;
        }
        if (after == NOBODY) {
            newestMarket = before;
        } else {
            older[after] = before;
        }
    }

    private void updateCosts(int market) {
        setCost(market);
        setCost(back(market));
    }

    private void setCost(int step) {
        double now = costBy(step);
        boolean isCheaper = now < costs[step];
        costs[step] = now;
        onChange.accept(step);
        if (isCheaper) {
            onCheaper.accept(step);
        }
    }

    private double costBy(int step) {
        double direct = directCost(step);
        Quote opposite = quotes[back(step)];
        return opposite != null && isInverseUsed(step)
                ? Math.min(direct, rules.toleranceOfPrice(opposite) + logs[back(step)] + feeCost)
                : direct;
    }

    private double directCost(int step) {
        Quote quote = quotes[step];
        return quote == null ? IMPOSSIBLE : rules.toleranceOfPrice(quote) - logs[step] + feeCost;
    }

    private boolean isInverseUsed(int step) {
        return quotes[back(step)] != null
                && (rules.inverse() == Inverse.ALWAYS
                        || (rules.inverse() == Inverse.UNLESS_QUOTED && quotes[step] == null && !oneWay.get(step)));
    }

    int numberOf(Step exchange) {
        return step(slot(exchange.from()), slot(exchange.to()));
    }

    /// All possible exchanges, each at its best price.
    List<Step> offers() {
        List<Step> offers = new ArrayList<>();
        for (int from = 0; from < size; from++) {
            for (int to : neighbours[from]) {
                if (cost(step(from, to)) < IMPOSSIBLE) {
                    offers.add(offer(step(from, to)));
                }
            }
        }
        return offers;
    }

    /// The best price for an exchange that is possible.
    Step offer(int step) {
        Quote quote = quote(step);
        return new Step(quote, !quote.base().equals(currencies[from(step)]), fee);
    }

    /// The quote of the [#offer].
    Quote quote(int step) {
        Quote direct = quotes[step];
        Quote other = quotes[back(step)];
        if (direct != null && costs[step] == directCost(step)) {
            return direct;
        } else if (other != null && isInverseUsed(step)) {
            return other;
        }
        throw new AssertionError("no price for " + currencies[from(step)] + " for " + currencies[to(step)]);
    }
}
