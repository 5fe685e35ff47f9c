package dsim.algorithms.arbitrage.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Observation;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.trace.Captioned;

/// How Bellman–Ford found a detector's first cycle. For a large graph, the lists contain only a part of the work.
///
/// @param vertexCount the number of currencies in the whole graph
/// @param edgeCount the number of exchanges in the whole graph
/// @param exchanges the edges, in the order in which each round relaxes them
/// @param currencies the currencies whose distances the rounds list, including both ends of the relaxable edge
/// @param rounds the first rounds and the last round
/// @param relaxable an edge that can still be relaxed after the last round
public record BellmanFordWork(
        Cycle cycle,
        int vertexCount,
        int edgeCount,
        ImmutableList<Exchange> exchanges,
        ImmutableList<Currency> currencies,
        ImmutableList<Round> rounds,
        Exchange relaxable)
        implements Observation, Captioned {

    /// An edge of the graph.
    public record Exchange(Step step, double weight) {

        public String route() {
            return step.from() + " → " + step.to();
        }
    }

    public record Round(int number, ImmutableList<Double> distances) {}

    @Override
    public String caption() {
        return "BellmanFordWork[cycle=" + cycle.route() + ", relaxable=" + relaxable.route() + "]";
    }

    public double distance(Round round, Currency currency) {
        return round.distances().get(currencies.indexOf(currency));
    }
}
