package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.pricefeed.market.Currency;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/// Finds the best profitable cycle: the one with the fewest steps and, among these, the largest factor.
///
/// For each unsettled step, the minimum costs of returning from its end to its beginning in exactly 1, 2, 3, ... steps
/// bound the length of a profitable cycle through it. These walks may pass a currency twice; a depth-first search
/// bounded by their costs finds the cycle itself.
///
/// If many cycles gain less than the user's tolerance, finding a long cycle above it is as hard as finding a longest
/// path. So the effort for long cycles is limited. Once it has run out, the search considers only short cycles.
///
/// To find the wrong rate, the detector compares each step of the cycle with the indirect exchanges between the same
/// two currencies. For EUR → USD, one indirect exchange is EUR → GBP → USD. The detector blames the step whose rate is
/// farthest above the median of its indirect rates.
public final class NegativeCycleSearch {

    /// The maximum number of currencies tried in one depth-first search. Without noise between quotes, as many are
    /// tried as the cycle has steps.
    private static final int TRIES = 100_000;

    /// Cycles with at most this many steps are always found.
    public static final int SHORT = 3;

    /// The number of costs that one search for long cycles may look up. It suffices for a single cycle through all
    /// currencies.
    private static final long EFFORT_MAX = 20_000_000;

    /// If the costs of two cycles differ by more, the cheaper one has the larger factor.
    private static final double ROUNDING = 1e-9;

    private final Rates rates;
    private final Potentials potentials;
    private final QuoteRules rules;
    private final double tolerance;

    private @Nullable Cycle best;
    private double bestCost;
    private boolean isFound;
    private int stepsMax;
    private long effort;
    private boolean hasGivenUp;
    private int triesLeft;
    private int source;
    private double least;
    private final List<double[]> costsToSource = new ArrayList<>();
    private final List<Integer> path = new ArrayList<>();
    private final BitSet isOnPath = new BitSet();

    NegativeCycleSearch(Rates rates, Potentials potentials, QuoteRules rules) {
        this.rates = rates;
        this.potentials = potentials;
        this.rules = rules;
        this.tolerance = rules.toleranceOfCycle();
    }

    /// The best cycle without excluded steps.
    Optional<Cycle> best() {
        best = null;
        searchUpTo(SHORT);
        if (best == null && !hasGivenUp) {
            searchUpTo(rates.size());
        }
        return Optional.ofNullable(best);
    }

    /// Whether the search no longer considers cycles of more than [#SHORT] steps.
    boolean hasGivenUp() {
        return hasGivenUp;
    }

    private void searchUpTo(int steps) {
        stepsMax = Math.min(steps, rates.size());
        effort = 0;
        for (int step : potentials.unsettled()) {
            searchThrough(step);
        }
    }

    /// Searches for a cycle through a step that is better than the best so far.
    private void searchThrough(int step) {
        source = Rates.from(step);
        int start = Rates.to(step);
        costsToSource.clear();
        double[] direct = new double[rates.size()];
        for (int slot = 0; slot < direct.length; slot++) {
            direct[slot] = cost(Rates.step(slot, source));
        }
        costsToSource.add(direct);
        for (int steps = 2; steps <= longest(); steps++) {
            if (steps > SHORT && effort > EFFORT_MAX && rules.tolerance().isPresent()) {
                hasGivenUp = true;
                return;
            }
            if (steps > 2) {
                int known = steps - 2;
                while (costsToSource.size() < known) {
                    costsToSource.add(oneStepMore(costsToSource.getLast()));
                }
            }
            double cost = cost(step) + (steps == 2 ? direct[start] : leastFrom(start, costsToSource.get(steps - 3)));
            if (cost < toBeat(steps) && findThrough(step, steps)) {
                return;
            }
        }
    }

    /// The cost below which a cycle of this length is better than the best so far.
    private double toBeat(int steps) {
        Cycle found = best;
        return found == null || found.steps().size() > steps ? -tolerance : Math.min(-tolerance, bestCost + ROUNDING);
    }

    private int longest() {
        Cycle found = best;
        return found == null ? stepsMax : found.steps().size();
    }

    /// The cost of a step; [Rates#IMPOSSIBLE] while the step is excluded.
    double cost(int step) {
        effort++;
        return potentials.isHeld(step) ? Rates.IMPOSSIBLE : rates.cost(step);
    }

    /// The minimum costs from every slot to the source with one step more.
    private double[] oneStepMore(double[] costs) {
        double[] more = new double[costs.length];
        for (int slot = 0; slot < costs.length; slot++) {
            more[slot] = leastFrom(slot, costs);
        }
        return more;
    }

    private double leastFrom(int slot, double[] costs) {
        double cheapest = Rates.IMPOSSIBLE;
        effort += costs.length - rates.neighbours(slot).length; // the limit of effort counts whole rows
        for (int next : rates.neighbours(slot)) {
            cheapest = Math.min(cheapest, cost(Rates.step(slot, next)) + costs[next]);
        }
        return cheapest;
    }

    /// Searches for a profitable cycle of a given length through a step, and keeps the best one.
    private boolean findThrough(int step, int steps) {
        isFound = false;
        least = toBeat(steps);
        triesLeft = TRIES;
        path.clear();
        isOnPath.clear();
        enter(source);
        extend(Rates.to(step), cost(step), steps - 1);
        leave(source);
        return isFound;
    }

    /// Extends the path by a currency, with this number of steps left to the source.
    private void extend(int at, double spent, int stepsLeft) {
        enter(at);
        if (stepsLeft == 1) {
            finish(spent + cost(Rates.step(at, source)));
        } else {
            double[] costsFromThere = costsToSource.get(stepsLeft - 2);
            for (int next = 0; next < costsFromThere.length && triesLeft > 0; next++) {
                if (!isOnPath.get(next)) {
                    double cost = spent + cost(Rates.step(at, next));
                    if (cost + costsFromThere[next] < least) {
                        triesLeft--;
                        extend(next, cost, stepsLeft - 1);
                    }
                }
            }
        }
        leave(at);
    }

    private void enter(int slot) {
        path.add(slot);
        isOnPath.set(slot);
    }

    private void leave(int slot) {
        path.removeLast();
        isOnPath.clear(slot);
    }

    /// Closes the path at the source.
    private void finish(double cost) {
        if (cost < least) {
            Cycle cycle = cycle();
            if (rules.isProfitable(cycle)) {
                least = cost;
                isFound = true;
                if (best == null || Cycle.BETTER_FIRST.compare(cycle, best) < 0) {
                    best = cycle;
                    bestCost = cost;
                }
            }
        }
    }

    private Cycle cycle() {
        ImmutableList.Builder<Step> steps = ImmutableList.builder();
        for (int i = 0; i < path.size(); i++) {
            steps.add(rates.offer(Rates.step(path.get(i), path.get((i + 1) % path.size()))));
        }
        return new Cycle(steps.build());
    }

    /// The step of a cycle whose quote probably deviates: the one whose rate exceeds the rate by other routes the most.
    /// That is the median over all routes of two steps, or of three if there are none of two; a step without other
    /// routes counts with the profit of the cycle. If several are close to the maximum, the one between the currencies
    /// with the fewest quotes. The additional fees of a longer route do not count, because they would make every direct
    /// rate look too good.
    int suspect(Cycle cycle) {
        double profit = cycle.beforeFees().logFactor();
        List<Integer> steps = new ArrayList<>();
        List<Double> excesses = new ArrayList<>();
        double most = Double.NEGATIVE_INFINITY;
        for (Step each : cycle.steps()) {
            int step = rates.numberOf(each);
            double excess = Math.min(profit, excess(step, profit));
            steps.add(step);
            excesses.add(excess);
            most = Math.max(most, excess);
        }
        int suspect = -1;
        for (int i = 0; i < steps.size(); i++) {
            boolean isFar = excesses.get(i) >= most - Math.abs(most) / 10;
            if (isFar && (suspect < 0 || isLessKnown(steps.get(i), suspect))) {
                suspect = steps.get(i);
            }
        }
        return suspect;
    }

    private double excess(int step, double ifUnconfirmed) {
        double[] detours = inTwoSteps(step);
        if (detours.length == 0) {
            detours = inThreeSteps(step);
        }
        int count = detours.length;
        if (count == 0) {
            return ifUnconfirmed;
        }
        Arrays.sort(detours);
        return (detours[(count - 1) / 2] + detours[count / 2]) / 2 - rates.cost(step);
    }

    private double[] inTwoSteps(int step) {
        DoubleStream.Builder costs = DoubleStream.builder();
        for (int over = 0; over < rates.size(); over++) {
            double cost = cost(Rates.step(Rates.from(step), over)) + cost(Rates.step(over, Rates.to(step)));
            if (cost < Rates.IMPOSSIBLE) {
                costs.add(cost - rates.feeCost());
            }
        }
        return costs.build().toArray();
    }

    /// Routes that contain the step itself are excluded.
    private double[] inThreeSteps(int step) {
        int from = Rates.from(step);
        int to = Rates.to(step);
        DoubleStream.Builder costs = DoubleStream.builder();
        for (int first = 0; first < rates.size(); first++) {
            double begun = first == to ? Rates.IMPOSSIBLE : cost(Rates.step(from, first));
            for (int second = 0; begun < Rates.IMPOSSIBLE && second < rates.size(); second++) {
                double cost = begun + cost(Rates.step(first, second)) + cost(Rates.step(second, to));
                if (second != from && cost < Rates.IMPOSSIBLE) {
                    costs.add(cost - 2 * rates.feeCost());
                }
            }
        }
        return costs.build().toArray();
    }

    private boolean isLessKnown(int step, int other) {
        int byQuotes = Integer.compare(quotes(step), quotes(other));
        return byQuotes != 0 ? byQuotes < 0 : name(step).compareTo(name(other)) < 0;
    }

    private int quotes(int step) {
        int count = 0;
        for (int slot = 0; slot < rates.size(); slot++) {
            count += rates.cost(Rates.step(Rates.from(step), slot)) < Rates.IMPOSSIBLE ? 1 : 0;
            count += rates.cost(Rates.step(Rates.to(step), slot)) < Rates.IMPOSSIBLE ? 1 : 0;
        }
        return count;
    }

    private String name(int step) {
        Currency from = rates.currency(Rates.from(step));
        return from + "/" + rates.currency(Rates.to(step));
    }
}
