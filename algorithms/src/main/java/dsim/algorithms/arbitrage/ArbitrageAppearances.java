package dsim.algorithms.arbitrage;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.ArbitrageObservation.FeedResumed;
import dsim.algorithms.arbitrage.ArbitrageObservation.FeedSilent;
import dsim.algorithms.arbitrage.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.pricefeed.Currency;
import dsim.algorithms.pricefeed.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.FeedMessage;
import dsim.algorithms.pricefeed.Pair;
import dsim.algorithms.pricefeed.Ticker;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Shows the quoted currencies on a ring with the latest profitable cycle, and how often each detector has found a cycle. */
final class ArbitrageAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    /** Further currencies are shown only if a cycle has them. */
    private static final int QUOTED_MAX = 16;

    private static final Address CYCLE = Address.of("(cycle)", 0);
    private static final String PROFITABLE = "in the latest cycle, while it is profitable";

    private final SortedSet<Currency> currencies = new TreeSet<>();
    private final Map<Address, Integer> found = new HashMap<>();

    private Optional<Cycle> latest = Optional.empty();

    /** The detector that has found the latest cycle, as long as that is profitable. */
    private Optional<Address> finder = Optional.empty();

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        Address node = event.node();
        Object subject = event.subject();
        if (event.kind() == TraceEvent.Kind.DELIVER && subject instanceof FeedMessage.Quotes message) {
            return learn(Lists.transform(message.quotes(), quote -> new Pair(quote.base(), quote.in())));
        } else if (event.kind() == TraceEvent.Kind.DELIVER && subject instanceof Prices prices) {
            return learn(Lists.transform(prices.tickers(), Ticker::pair));
        } else if (subject instanceof BellmanFordWork work) {
            return ImmutableMap.copyOf(rounds(work));
        } else if (subject instanceof CycleFound cycle) {
            boolean isNew = finder.isEmpty() || !isLatest(cycle.cycle());
            found.merge(node, 1, Integer::sum);
            currencies.addAll(cycle.cycle().currencies());
            latest = Optional.of(cycle.cycle());
            finder = Optional.of(node);
            Map<Address, Appearance> changed = ring();
            String find = node.host() + " finds " + cycle.cycle().route() + ", " + profit(cycle.cycle());
            changed.put(node, detector(node, "").caption(find).news(isNew ? find : ""));
            return ImmutableMap.copyOf(changed);
        } else if (subject instanceof CycleRepriced cycle && isFinder(node) && isLatest(cycle.cycle())) {
            latest = Optional.of(cycle.cycle());
            return ImmutableMap.copyOf(ring());
        } else if (isFinder(node)
                && (event.kind() == TraceEvent.Kind.CRASH
                        || subject instanceof CycleEnded ended && isLatest(ended.cycle()))) {
            finder = Optional.empty();
            return ImmutableMap.copyOf(ring());
        } else if (subject instanceof QuotesReceived quotes && quotes.inForce() + quotes.stale() > 0) {
            return ImmutableMap.of(
                    node,
                    quotes.inForce() > 0
                            ? detector(node, "")
                            : detector(node, ", old quotes").wrong("its latest quotes had all expired"));
        } else if (subject instanceof FeedSilent || subject instanceof Interrupted) {
            return ImmutableMap.of(
                    node,
                    detector(node, ", no quotes").group("receives no quotes").news(node.host() + " misses the quotes"));
        } else if (subject instanceof FeedResumed) {
            return ImmutableMap.of(node, detector(node, "").news(node.host() + " receives quotes again"));
        }
        return ImmutableMap.of();
    }

    /** Shows the distances at the currencies round by round, and then the edge that can still be relaxed. */
    private Map<Address, Appearance> rounds(BellmanFordWork work) {
        currencies.addAll(work.currencies());
        currencies.addAll(work.cycle().currencies());
        Map<Address, Appearance> ring = ring();
        for (Currency currency : work.currencies()) {
            double turn = (double) currencies.headSet(currency).size() / currencies.size();
            List<Appearance> stages =
                    new ArrayList<>(List.of(Appearance.of(currency + " 0").turn(turn)));
            double before = 0;
            for (BellmanFordWork.Round round : work.rounds()) {
                double distance = work.distance(round, currency);
                Appearance look = Appearance.of(currency + " " + BellmanFordWork.text(distance))
                        .turn(turn);
                stages.add(distance < before ? look.group("its distance has fallen") : look);
                before = distance;
            }
            ring.put(mark(currency), stages.get(stages.size() - 1).stages(stages));
        }
        Appearance weights = edges(work.cycle().steps());
        List<Appearance> captions = new ArrayList<>(List.of(weights.news(
                "Bellman–Ford starts all distances at 0; the arrows show some edges with their weights −ln(rate)")));
        work.rounds()
                .forEach(
                        round -> captions.add(weights.news("round " + round.number() + " of " + (work.vertexCount() - 1)
                                + ": Bellman–Ford relaxes all " + Numbers.grouped(work.edgeCount()) + " edges")));
        ring.put(
                CYCLE,
                edges(List.of(work.relaxable().step()))
                        .wrong("can still be relaxed")
                        .stages(captions));
        return ring;
    }

    /** Consecutive exchanges as arrows with their weights. */
    private static Appearance edges(List<Step> steps) {
        List<Address> path = new ArrayList<>(List.of(mark(steps.get(0).from())));
        steps.forEach(step -> path.add(mark(step.to())));
        return Appearance.of("")
                .path(path)
                .pathLabels(Lists.transform(
                        steps,
                        step -> BellmanFordWork.text(-StrictMath.log(step.rate().doubleValue()))));
    }

    /** Returns the ring if a currency is new. */
    private ImmutableMap<Address, Appearance> learn(List<Pair> pairs) {
        int known = currencies.size();
        for (Pair pair : pairs) {
            if (currencies.size() < QUOTED_MAX) {
                currencies.add(pair.base());
                currencies.add(pair.in());
            }
        }
        return currencies.size() > known ? ImmutableMap.copyOf(ring()) : ImmutableMap.of();
    }

    private boolean isFinder(Address node) {
        return finder.equals(Optional.of(node));
    }

    private boolean isLatest(Cycle cycle) {
        return latest.map(Cycle::currencies).equals(Optional.of(cycle.currencies()));
    }

    private Appearance detector(Address node, String problem) {
        return Appearance.of(Numbers.counted(found.getOrDefault(node, 0), "find") + problem);
    }

    private Map<Address, Appearance> ring() {
        Map<Address, Appearance> ring = new LinkedHashMap<>();
        List<Currency> route = new ArrayList<>(latest.map(Cycle::currencies).orElse(ImmutableList.of()));
        for (Currency currency : currencies) {
            Appearance mark = Appearance.of(currency.toString()).turn((double) ring.size() / currencies.size());
            ring.put(mark(currency), finder.isPresent() && route.contains(currency) ? mark.group(PROFITABLE) : mark);
        }
        latest.ifPresent(cycle -> {
            route.add(route.get(0));
            Appearance path = Appearance.of(profit(cycle) + (finder.isPresent() ? "" : ", over"))
                    .path(Lists.transform(route, ArbitrageAppearances::mark))
                    .pathLabels(Lists.transform(cycle.steps(), step -> "× " + ArbitrageNarration.digits(step.rate())));
            ring.put(CYCLE, finder.isPresent() ? path.group(PROFITABLE) : path);
        });
        return ring;
    }

    private static Address mark(Currency currency) {
        return Address.of("(" + currency + ")", 0);
    }

    private static String profit(Cycle cycle) {
        return "+" + Numbers.significant(100 * cycle.profit(), 3) + " %";
    }
}
