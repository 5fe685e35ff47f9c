package dsim.algorithms.arbitrage;

import com.google.common.collect.ImmutableList;
import dsim.actor.Observation;
import dsim.algorithms.pricefeed.Currency;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.Captioned;

/**
 * How Bellman–Ford found a detector's first cycle. For a large graph, the lists contain only a part of the work.
 *
 * @param vertexCount the number of currencies in the whole graph
 * @param edgeCount the number of exchanges in the whole graph
 * @param exchanges the edges, in the order in which each round relaxes them
 * @param currencies the currencies whose distances the rounds list, including both ends of the relaxable edge
 * @param rounds the first rounds and the last round
 * @param relaxable an edge that can still be relaxed after the last round
 */
public record BellmanFordWork(
        Cycle cycle,
        int vertexCount,
        int edgeCount,
        ImmutableList<Exchange> exchanges,
        ImmutableList<Currency> currencies,
        ImmutableList<Round> rounds,
        Exchange relaxable)
        implements Observation, Captioned {

    private static final int DECIMALS = 5;

    /** An edge of the graph. */
    public record Exchange(Step step, double weight) {

        String route() {
            return step.from() + " → " + step.to();
        }
    }

    /** The distances after a round. */
    public record Round(int number, ImmutableList<Double> distances) {}

    @Override
    public String caption() {
        return "BellmanFordWork[cycle=" + cycle.route() + ", relaxable=" + relaxable.route() + "]";
    }

    /** The work as a student would write it down. */
    ImmutableList<Section> sections() {
        return ImmutableList.of(weights(), distances(), conclusion());
    }

    private Table weights() {
        String part = exchanges.size() < edgeCount
                ? exchanges.size() + " of " + Numbers.grouped(edgeCount) + " edges"
                : "the edges, in the order of relaxation";
        return Table.of("", "Bellman–Ford: the weights of " + part, exchanges)
                .words("", "edge", Exchange::route)
                .numbers(
                        "",
                        "rate",
                        each -> Numbers.significant(each.step().rate().doubleValue(), 6))
                .numbers("", "weight = −ln(rate)", each -> text(each.weight()))
                .build();
    }

    private Table distances() {
        String part = currencies.size() < vertexCount
                ? " of " + currencies.size() + " of " + vertexCount + " currencies"
                : "";
        Table.Columns<Round> table = Table.of(
                        "", "Bellman–Ford: the distances" + part + ", which all start at 0", rounds)
                .numbers("", "round", Round::number);
        currencies.forEach(
                currency -> table.numbers("", currency.toString(), round -> text(distance(round, currency))));
        return table.build();
    }

    private Paragraphs conclusion() {
        Round last = rounds.get(rounds.size() - 1);
        Step step = relaxable.step();
        double from = distance(last, step.from());
        double to = distance(last, step.to());
        return new Paragraphs(
                "",
                "Bellman–Ford: the negative cycle",
                ImmutableList.of(
                        "After " + Numbers.counted(last.number(), "round") + ", the edge " + relaxable.route()
                                + " can still be relaxed: the distance of " + step.from() + " (" + text(from)
                                + ") plus the weight ("
                                + text(relaxable.weight()) + ") is "
                                + Numbers.significant(to - from - relaxable.weight(), 4)
                                + " less than the distance of " + step.to() + " (" + text(to) + ").",
                        "So the graph has a negative cycle. The predecessors of this edge lead to " + cycle.route()
                                + ", whose weights add up to "
                                + Numbers.significant(-cycle.logFactor(), 4) + "."));
    }

    double distance(Round round, Currency currency) {
        return round.distances().get(currencies.indexOf(currency));
    }

    static String text(double number) {
        return Numbers.fixed(number, DECIMALS);
    }
}
