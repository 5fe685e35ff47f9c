package dsim.algorithms.arbitrage.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.arbitrage.protocol.BellmanFordWork;
import dsim.algorithms.arbitrage.protocol.BellmanFordWork.Exchange;
import dsim.algorithms.arbitrage.protocol.BellmanFordWork.Round;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Table;

/// Shows the work of Bellman–Ford as a student would write it down.
public record BellmanFordTables(BellmanFordWork work) {

    private static final int DECIMALS = 5;

    public ImmutableList<Section> sections() {
        return ImmutableList.of(weights(), distances(), conclusion());
    }

    private Table weights() {
        String part = work.exchanges().size() < work.edgeCount()
                ? work.exchanges().size() + " of " + Numbers.grouped(work.edgeCount()) + " edges"
                : "the edges, in the order of relaxation";
        return Table.of("", "Bellman–Ford: the weights of " + part, work.exchanges())
                .words("", "edge", Exchange::route)
                .numbers(
                        "",
                        "rate",
                        each -> Numbers.significant(each.step().rate().doubleValue(), 6))
                .numbers("", "weight = −ln(rate)", each -> text(each.weight()))
                .build();
    }

    private Table distances() {
        String part = work.currencies().size() < work.vertexCount()
                ? " of " + work.currencies().size() + " of " + work.vertexCount() + " currencies"
                : "";
        Table.Columns<Round> table = Table.of(
                        "", "Bellman–Ford: the distances" + part + ", which all start at 0", work.rounds())
                .numbers("", "round", Round::number);
        work.currencies()
                .forEach(currency ->
                        table.numbers("", currency.toString(), round -> text(work.distance(round, currency))));
        return table.build();
    }

    private Paragraphs conclusion() {
        Round last = work.rounds().getLast();
        Step step = work.relaxable().step();
        double from = work.distance(last, step.from());
        double to = work.distance(last, step.to());
        return new Paragraphs(
                "",
                "Bellman–Ford: the negative cycle",
                ImmutableList.of(
                        "After " + Numbers.counted(last.number(), "round") + ", the edge "
                                + work.relaxable().route()
                                + " can still be relaxed: the distance of " + step.from() + " (" + text(from)
                                + ") plus the weight ("
                                + text(work.relaxable().weight()) + ") is "
                                + Numbers.significant(
                                        to - from - work.relaxable().weight(), 4)
                                + " less than the distance of " + step.to() + " (" + text(to) + ").",
                        "So the graph has a negative cycle. The predecessors of this edge lead to "
                                + work.cycle().route()
                                + ", whose weights add up to "
                                + Numbers.significant(-work.cycle().logFactor(), 4) + "."));
    }

    static String text(double number) {
        return Numbers.fixed(number, DECIMALS);
    }
}
