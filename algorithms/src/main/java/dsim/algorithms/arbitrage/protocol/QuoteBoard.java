package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig.Search;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Quote;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntToDoubleFunction;

/// The quotes in effect and the profitable cycles among them.
///
/// A cycle is profitable if the logarithm of its factor exceeds the tolerance. The [Search] decides which profitable
/// cycle is found first. One cycle is reported per deviating quote: the step that is probably wrong
/// ([NegativeCycleSearch#suspect]) is excluded while the cycle lasts, and the search continues without it. For a new
/// table the result does not depend on the order of the quotes. A cycle lasts while it is profitable, also at other
/// prices.
///
/// Logarithms only guide the search. The exact product of the prices decides whether a cycle is profitable, so rounding
/// never creates an opportunity, at any tolerance.
///
/// This search stops at 100 cycles. That limit can hide a large gain, and so can a step that was excluded for a mere
/// [rounding error][Rounding]. In both cases, a second search looks at all steps for a cycle that gains more than every
/// known cycle. A price such as 0.0007 can feign a larger gain than a real opportunity has. So if rounding explains all
/// known cycles, a last search looks for a [clear gain][ClearCycleSearch] of any size.
///
/// The search may miss profits below about 1e-15.
public final class QuoteBoard {

    /// Once the board tracks this many cycles, it adds only cycles with a larger gain, up to twice this number.
    public static final int CYCLES_MAX = 100;

    /// The fee of the second search, as a share of the gain to beat. A cycle pays the fee at least twice, so it must
    /// gain a fifth more.
    private static final double FEE = 0.6;

    public enum Outcome {
        /// The quote is in effect.
        IN_FORCE,
        /// The quote exceeds the maximum age.
        STALE,
        /// A newer quote of the same pair was received before.
        OUT_OF_ORDER,
        /// The maximum number of currencies is reached.
        TOO_MANY_CURRENCIES
    }

    public enum Change {
        /// The cycle has become profitable.
        FOUND,
        /// The cycle is still profitable, at other prices.
        REPRICED,
        /// The cycle is no longer profitable.
        UNPROFITABLE,
        EXPIRED
    }

    /// A change of a cycle. If the cycle has ended, it has its last prices.
    public record Update(Change change, Cycle cycle) {}

    /// A profitable cycle.
    private static final class Tracked {

        /// The [numbers][Rates#step] of its steps.
        final int[] steps;

        /// The [bits][Rates#bit] of its steps.
        final long bits;

        /// The step that is excluded while the cycle lasts.
        final int suspect;

        /// The cycle at its latest quotes.
        Gain gain;

        Tracked(Gain gain, int[] steps, int suspect) {
            this.gain = gain;
            this.steps = steps;
            this.bits = Arrays.stream(steps).mapToLong(Rates::bit).reduce(0, (a, b) -> a | b);
            this.suspect = suspect;
        }
    }

    private final QuoteRules rules;
    private final Rates rates;
    private final Potentials potentials;
    private final NegativeCycleSearch search;
    private final Triangles triangles;
    private final ClearCycleSearch clearSearch;
    private final NoCycleProof noLargerCycle;
    private final Map<ImmutableList<Currency>, Tracked> tracked = new LinkedHashMap<>();

    /// The values of [#tracked]. Each quote goes through all of them, which is quicker in an array.
    private Tracked[] inOrder = {};

    private final Search method;
    private final boolean searchesBeyondRounding;
    private final boolean agesFromArrival;
    private Optional<BellmanFordWork> firstWork = Optional.empty();
    private boolean isLimitReached;

    /// Whether the last search has found nothing, and no price or cycle has changed since.
    private boolean isSearched;

    public QuoteBoard(QuoteRules rules, Search method) {
        this(rules, method, true, true, Fee.NONE, Rates.MOST_OF_FEED);
    }

    /// Creates an empty board with a detector's rules.
    public QuoteBoard(ArbitrageConfig config) {
        this(
                config.isOnExchange() ? config.rules().onExchange() : config.rules(),
                config.search(),
                config.beyondRounding(),
                config.agesFromArrival(),
                config.chargedFee(),
                config.currenciesMax());
    }

    private QuoteBoard(
            QuoteRules rules,
            Search method,
            boolean searchesBeyondRounding,
            boolean agesFromArrival,
            Fee fee,
            int currenciesMax) {
        this.agesFromArrival = agesFromArrival;
        this.searchesBeyondRounding = searchesBeyondRounding;
        this.method = method;
        this.rules = rules;
        this.rates = new Rates(rules, fee, currenciesMax, this::onCheaper, this::onChange);
        this.clearSearch = new ClearCycleSearch(rates);
        this.noLargerCycle = new NoCycleProof(rates);
        this.triangles = new Triangles(rates);
        this.potentials = new Potentials(rates, rules.toleranceOfCycle() / Rates.MOST_OF_FEED);
        this.search = new NegativeCycleSearch(rates, potentials, rules);
    }

    private void onCheaper(int step) {
        potentials.unsettle(step);
        triangles.onCheaper(step);
    }

    private void onChange(int step) {
        isSearched = false;
        clearSearch.onChange(step);
    }

    Triangles triangles() {
        return triangles;
    }

    /// Adds a quote. Its age counts from its timestamp or from now, whichever is earlier.
    ///
    /// @param nowMicros the time, rounded up
    public Outcome put(Quote quote, long nowMicros) {
        int market = rates.market(quote);
        if (market < 0) {
            return Outcome.TOO_MANY_CURRENCIES;
        } else if (rates.isOutdated(market, quote.micros())) {
            return Outcome.OUT_OF_ORDER;
        }
        rates.recordTime(market, quote.micros());
        if (quote.micros() < oldestValid(nowMicros)) {
            return Outcome.STALE;
        }
        rates.put(market, quote, agesFromArrival ? Math.min(quote.micros(), nowMicros) : quote.micros());
        return Outcome.IN_FORCE;
    }

    /// Puts a quote into effect whatever its timestamp is. Returns false if there are too many currencies.
    boolean replace(Quote quote) {
        int market = rates.market(quote);
        if (market >= 0) {
            rates.put(market, quote, quote.micros());
        }
        return market >= 0;
    }

    /// Removes the quote for selling the base of a pair.
    void withdraw(Pair pair) {
        int from = rates.slot(pair.base());
        int to = rates.slot(pair.in());
        if (from >= 0 && to >= 0) {
            rates.remove(Rates.step(from, to));
        }
    }

    private long oldestValid(long nowMicros) {
        return nowMicros - rules.maxAgeMicros();
    }

    /// The last microsecond in which the oldest quote is in effect; empty if there is no quote.
    OptionalLong nextExpiry() {
        return rates.isQuoted() ? OptionalLong.of(rates.oldestMicros() + rules.maxAgeMicros()) : OptionalLong.empty();
    }

    /// Accepts quotes with any timestamp again, as after a restart of the feed.
    void forgetOrder() {
        rates.forgetOrder();
    }

    /// Removes expired quotes and searches for cycles.
    ///
    /// @param nowMicros the time, rounded up
    /// @return changes of known cycles, then the new cycles
    public ImmutableList<Update> update(long nowMicros) {
        rates.expire(oldestValid(nowMicros));
        return update();
    }

    /// Searches for cycles among quotes that do not expire.
    public ImmutableList<Update> update() {
        List<Update> updates = new ArrayList<>();
        for (Tracked each : requoted()) {
            updates.add(review(each));
        }
        if (!isSearched) {
            isSearched = true; // until a cycle is tracked
            searchCycles(updates);
        }
        return ImmutableList.copyOf(updates);
    }

    /// Tracks the new cycles, and adds them to the updates.
    private void searchCycles(List<Update> updates) {
        while (tracked.size() < CYCLES_MAX) {
            Optional<Cycle> cycle = method == Search.BELLMAN_FORD ? byBellmanFord() : shortestCycle();
            if (cycle.isEmpty()) {
                break;
            }
            updates.add(track(cycle.get()));
        }
        isLimitReached = tracked.size() >= CYCLES_MAX
                && !potentials.settle()
                && (isLimitReached || search.best().isPresent());
        if (tracked.size() < 2 * CYCLES_MAX
                && (isLimitReached || tracked.values().stream().anyMatch(known -> known.gain.mayBeRounding()))) {
            largerCycle().map(this::track).ifPresent(updates::add);
        }
        if (searchesBeyondRounding
                && !tracked.isEmpty()
                && tracked.size() < 2 * CYCLES_MAX
                && tracked.values().stream().allMatch(this::isDoubtful)) {
            clearSearch
                    .cycle()
                    .filter(rules::isProfitable)
                    .filter(cycle -> !tracked.containsKey(cycle.currencies()))
                    .map(this::track)
                    .ifPresent(updates::add);
        }
    }

    private boolean isDoubtful(Tracked known) {
        return known.gain.mayBeRounding(() -> Rounding.quotes(rates.offers()));
    }

    private Update track(Cycle cycle) {
        int suspect = search.suspect(cycle);
        isSearched = false;
        potentials.hold(suspect);
        int[] steps = cycle.steps().stream().mapToInt(rates::numberOf).toArray();
        tracked.put(cycle.currencies(), new Tracked(Gain.of(cycle), steps, suspect));
        inOrder = tracked.values().toArray(new Tracked[0]);
        return new Update(Change.FOUND, cycle);
    }

    /// Searches for a cycle that gains more than all tracked cycles. It charges a fee for each exchange, so that the
    /// known cycles disappear, and raises the fee until no cycle is left.
    private Optional<Cycle> largerCycle() {
        Optional<Cycle> largest = Optional.empty();
        Optional<Cycle> next = beating(
                tracked.values().stream()
                        .mapToDouble(known -> known.gain.logFactor())
                        .max()
                        .orElseThrow(),
                rates::cost);
        while (next.isPresent()) {
            if (isLimitReached || !Gain.of(next.get()).mayBeRounding()) {
                largest = next;
            }
            next = beating(next.get().logFactor(), rates::cost);
        }
        return largest;
    }

    private Optional<Cycle> beating(double logFactor, IntToDoubleFunction cost) {
        IntToDoubleFunction charged = step -> cost.applyAsDouble(step) + FEE * logFactor;
        if (noLargerCycle.holds(charged)) {
            return Optional.empty();
        }
        return new BellmanFordSearch(rates, charged, 0).cycle().filter(cycle -> cycle.logFactor() > logFactor);
    }

    private Optional<Cycle> shortestCycle() {
        if (potentials.settle()) {
            return Optional.empty();
        }
        return search.best()
                .or(() -> search.hasGivenUp() ? beating(rules.toleranceOfCycle(), search::cost) : Optional.empty());
    }

    private Optional<Cycle> byBellmanFord() {
        BellmanFordSearch run = new BellmanFordSearch(rates, search::cost, rules.toleranceOfCycle());
        Optional<Cycle> cycle = run.cycle();
        if (cycle.isPresent() && !rules.isProfitable(cycle.get())) {
            // Bellman–Ford cannot look past a negative cycle, so one below the tolerance could hide a profitable one.
            return shortestCycle();
        }
        if (cycle.isPresent() && firstWork.isEmpty()) {
            firstWork = Optional.of(run.work());
        }
        return cycle;
    }

    /// How Bellman–Ford found its first cycle, once it has found one.
    Optional<BellmanFordWork> firstWork() {
        return firstWork;
    }

    /// Whether the last update found more profitable cycles than can be tracked.
    boolean isLimitReached() {
        return isLimitReached;
    }

    /// Whether the search has become less exact, so that it finds a long cycle only if that cycle gains far more than
    /// the tolerance.
    boolean hasGivenUp() {
        return search.hasGivenUp();
    }

    /// The tracked cycles for which a quote has changed since the last update.
    private List<Tracked> requoted() {
        long bits = rates.takeRequoted();
        List<Tracked> requoted = new ArrayList<>();
        for (Tracked known : inOrder) {
            if ((known.bits & bits) != 0 && !isUpToDate(known)) {
                requoted.add(known);
            }
        }
        return requoted;
    }

    /// Whether all quotes of a cycle are still in effect.
    private boolean isUpToDate(Tracked known) {
        for (int i = 0; i < known.steps.length; i++) {
            if (!isInEffect(known.steps[i], known.gain.cycle().steps().get(i).quote())) {
                return false;
            }
        }
        return true;
    }

    /// The timestamps are compared first, because that is cheaper than comparing whole quotes.
    private boolean isInEffect(int step, Quote quote) {
        Quote now = rates.cost(step) == Rates.IMPOSSIBLE ? null : rates.quote(step);
        return now != null && now.micros() == quote.micros() && Objects.equals(now, quote);
    }

    /// Gives a cycle its current quotes, or ends it.
    private Update review(Tracked known) {
        ImmutableList.Builder<Step> steps = ImmutableList.builderWithExpectedSize(known.steps.length);
        for (int i = 0; i < known.steps.length; i++) {
            int step = known.steps[i];
            if (rates.cost(step) == Rates.IMPOSSIBLE) {
                return end(known, Change.EXPIRED);
            }
            Step last = known.gain.cycle().steps().get(i);
            steps.add(isInEffect(step, last.quote()) ? last : rates.offer(step));
        }
        Cycle cycle = new Cycle(steps.build());
        Gain gain = known.gain.requoted(cycle);
        if (gain.logFactor() <= rules.toleranceOf(cycle)) {
            return end(known, Change.UNPROFITABLE);
        }
        known.gain = gain;
        return new Update(Change.REPRICED, cycle);
    }

    private Update end(Tracked known, Change change) {
        isSearched = false;
        tracked.remove(known.gain.cycle().currencies());
        inOrder = tracked.values().toArray(new Tracked[0]);
        if (tracked.values().stream().noneMatch(other -> other.suspect == known.suspect)) {
            potentials.release(known.suspect);
        }
        return new Update(change, known.gain.cycle());
    }
}
