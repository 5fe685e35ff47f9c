package dsim.algorithms.arbitrage.report;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.SetMultimap;
import com.google.common.primitives.Doubles;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.Fee;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.document.BoxDiagram;
import dsim.document.BoxDiagram.Box;
import dsim.document.BoxDiagram.Link;
import dsim.document.BoxDiagram.Stroke;
import dsim.document.BoxDiagram.Tone;
import dsim.document.Numbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The main figure of the arbitrage lab: the currencies on a circle, their quoted pairs, and one cycle as arrows.
final class MarketFigure {

    private static final int SHOWN_MAX = 12;
    private static final double RADIUS_MIN = 170;

    /// The radius that each currency needs.
    private static final double ROOM = 19;

    /// The radius that each arrow needs for its rate.
    private static final double ROOM_FOR_RATE = 28;

    /// The radius that each currency needs if its box lists prices.
    private static final double ROOM_WITH_PRICES = 24;

    private static final int PRICES_IN_BOX_MAX = 3;

    /// Each pair in both directions.
    private final SetMultimap<Currency, Currency> pairs = HashMultimap.create();

    /// The latest prices of each currency, by the currency in which they are quoted.
    private final Map<Currency, Map<Currency, Double>> prices = new HashMap<>();

    private final int currenciesMax;
    private boolean hasMoreCurrencies;

    /// Prepares a figure that keeps no more currencies than a detector does.
    MarketFigure(int currenciesMax) {
        this.currenciesMax = currenciesMax;
    }

    /// Notes the pairs for which a message has prices.
    void onReceived(Object message) {
        if (message instanceof Quotes table) {
            table.quotes().forEach(quote -> add(quote.base(), quote.in(), quote.price()));
        } else if (message instanceof Prices prices) {
            for (Ticker ticker : prices.tickers()) {
                if (ticker.hasPrice()) {
                    add(ticker.pair().base(), ticker.pair().in(), ticker.bid() > 0 ? ticker.bid() : ticker.ask());
                }
            }
        }
    }

    private void add(Currency base, Currency in, double price) {
        int unknown = (pairs.containsKey(base) ? 0 : 1) + (pairs.containsKey(in) ? 0 : 1);
        if (pairs.keySet().size() + unknown > currenciesMax) {
            hasMoreCurrencies = true;
        } else {
            pairs.put(base, in);
            pairs.put(in, base);
            prices.computeIfAbsent(base, _ -> new TreeMap<>()).put(in, price);
        }
    }

    boolean hasPairs() {
        return !pairs.isEmpty();
    }

    BoxDiagram withoutCycle() {
        return diagram(
                List.of(), List.of(), Stroke.ARROW, "No profitable cycle was found. The boxes show the latest rates.");
    }

    /// The figure of a profitable cycle, with its gain as the answer writes it.
    BoxDiagram withCycle(Cycle cycle, String percent) {
        return diagram(cycle, "gain " + percent + " %", Stroke.ARROW, "The arrows show the cycle ");
    }

    BoxDiagram withNearestMiss(Cycle cycle) {
        String opening = "No profitable cycle was found. The dashed arrows show the nearest miss, ";
        return diagram(cycle, Trades.result(cycle), Stroke.DASHED_ARROW, opening);
    }

    private BoxDiagram diagram(Cycle cycle, String result, Stroke stroke, String opening) {
        List<BigDecimal> amounts = Trades.amounts(cycle);
        String start = Trades.text(amounts.getFirst());
        String end = Trades.text(amounts.getLast());
        List<Currency> route = cycle.currencies();
        List<ImmutableList<String>> texts = new ArrayList<>();
        texts.add(ImmutableList.of(route.getFirst().toString(), start + " → " + end, result));
        for (int i = 1; i < route.size(); i++) {
            texts.add(ImmutableList.of(route.get(i).toString(), Trades.text(amounts.get(i))));
        }
        Fee fee = cycle.steps().getFirst().fee();
        return diagram(
                cycle.steps(),
                texts,
                stroke,
                opening + cycle.route() + ", at its best rates"
                        + (fee.share() > 0 ? ", after a fee of " + fee + " for each trade" : "")
                        + ". The boxes show what becomes of " + start + " " + route.getFirst() + ".");
    }

    /// Draws the currencies and the steps of a cycle.
    ///
    /// @param texts the lines in the box at which each step begins
    private BoxDiagram diagram(List<Step> steps, List<ImmutableList<String>> texts, Stroke stroke, String caption) {
        List<Currency> route = steps.stream().map(Step::from).toList();
        List<List<Currency>> arcs = arcs(route);
        double room = route.isEmpty() ? ROOM_WITH_PRICES : ROOM;
        double radius =
                Doubles.max(RADIUS_MIN, arcs.size() * arcs.getFirst().size() * room, route.size() * ROOM_FOR_RATE);
        Map<Currency, Box> boxes = new LinkedHashMap<>();
        for (int i = 0; i < arcs.size(); i++) {
            List<Currency> arc = arcs.get(i);
            for (Currency currency : arc) {
                double angle = 2 * StrictMath.PI * (i + (double) arc.indexOf(currency) / arc.size()) / arcs.size();
                double x = radius * StrictMath.sin(angle);
                double y = -radius * StrictMath.cos(angle);
                boxes.put(
                        currency,
                        route.contains(currency)
                                ? new Box(x, y, 0, Tone.HIGHLIGHTED, texts.get(i))
                                : new Box(
                                        x,
                                        y,
                                        0,
                                        Tone.PLAIN,
                                        route.isEmpty()
                                                ? withPrices(currency)
                                                : ImmutableList.of(currency.toString())));
            }
        }
        ImmutableList<Link> links = links(boxes, steps, stroke);
        return new BoxDiagram(
                "Currencies and exchange rates",
                caption
                        + (links.size() > steps.size() ? " A grey line is a quoted pair." : "")
                        + omission(boxes.size(), route.size()),
                ImmutableList.copyOf(boxes.values()),
                links);
    }

    /// The lines of a box that says what one unit of a currency costs, such as `1 EUR` and `= 1.1 USD`.
    private ImmutableList<String> withPrices(Currency base) {
        Map<Currency, Double> quoted = prices.getOrDefault(base, ImmutableMap.of());
        ImmutableList.Builder<String> lines = ImmutableList.builder();
        lines.add((quoted.isEmpty() ? "" : "1 ") + base);
        quoted.entrySet().stream()
                .limit(PRICES_IN_BOX_MAX)
                .forEach(price -> lines.add("= " + Numbers.significant(price.getValue(), 6) + " " + price.getKey()));
        if (quoted.size() > PRICES_IN_BOX_MAX) {
            lines.add("and " + (quoted.size() - PRICES_IN_BOX_MAX) + " more");
        }
        return lines.build();
    }

    /// Divides the circle into equal arcs, clockwise. Each currency of the cycle begins one, and the others fill them.
    private List<List<Currency>> arcs(List<Currency> route) {
        List<Currency> shown = ImmutableList.copyOf(Iterables.concat(route, othersThan(route)));
        List<List<Currency>> arcs = new ArrayList<>();
        for (int i = 0; i < Math.max(1, route.size()); i++) {
            arcs.add(new ArrayList<>());
        }
        for (int i = 0; i < shown.size(); i++) {
            arcs.get(i % arcs.size()).add(shown.get(i));
        }
        return arcs;
    }

    /// The currencies that fit beside a cycle. Currencies with more pairs come first.
    private List<Currency> othersThan(List<Currency> route) {
        return pairs.keySet().stream()
                .filter(currency -> !route.contains(currency))
                .sorted(Comparator.comparingInt(
                                (Currency each) -> -pairs.get(each).size())
                        .thenComparing(Comparator.naturalOrder()))
                .limit(Math.max(0, SHOWN_MAX - route.size()))
                .toList();
    }

    private ImmutableList<Link> links(Map<Currency, Box> boxes, List<Step> steps, Stroke stroke) {
        List<Link> lines = new ArrayList<>();
        List<Link> arrows = new ArrayList<>();
        boxes.forEach((from, start) -> boxes.forEach((to, end) -> {
            List<Step> between = steps.stream()
                    .filter(step -> List.of(from, to).containsAll(List.of(step.from(), step.to())))
                    .toList();
            between.stream()
                    .filter(step -> step.from().equals(from))
                    .forEach(step -> arrows.add(new Link(start, end, stroke, "× " + Trades.text(step.rate()))));
            if (between.isEmpty() && from.compareTo(to) < 0 && pairs.containsEntry(from, to)) {
                lines.add(new Link(start, end, Stroke.FAINT_LINE, ""));
            }
        }));
        return ImmutableList.<Link>builder().addAll(lines).addAll(arrows).build();
    }

    private String omission(int shown, int inCycle) {
        if (shown >= pairs.keySet().size() && !hasMoreCurrencies) {
            return "";
        }
        return " The figure shows only " + shown + " of " + (hasMoreCurrencies ? "more than " : "")
                + Numbers.grouped(pairs.keySet().size()) + " currencies: "
                + (shown == inCycle
                        ? "the cycle."
                        : (inCycle > 0 ? "the cycle, and " : "") + "the currencies with the most pairs.");
    }
}
