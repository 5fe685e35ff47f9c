package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.history.ElectionCost.Count;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An election whose messages are counted. No message is lost, latency is constant, and nodes do not probe.
///
/// @param situation what happens
/// @param n number of nodes
/// @param starter the node that starts the election, or the order on the ring
/// @param theory the closed form, by message type
/// @param scenario the scenario file
public record ElectionTrial(Situation situation, int n, String starter, ElectionCost theory, String scenario) {

    private static final String STOP_AND_NETWORK =
            "stop: {when: quiescent, max-events: 1000000000}\nnetwork: {latency: 10ms, order: any}\n";

    /// The columns of the summary that a trial counts for.
    public enum Role {
        /// One of all possible elections: best, mean and worst.
        POPULATION,
        /// One of a random sample of them: best, mean and worst.
        SAMPLE,
        /// An extreme: best and worst.
        EXTREME,
        /// Another situation: none.
        NONE
    }

    /// A situation in which an election starts.
    ///
    /// @param title in a few words
    /// @param formula the closed form of the total
    public record Situation(String title, String formula, Role role) {}

    /// Nodes start elections at the same time. They know node n as the leader.
    ///
    /// @param algorithm the name of the algorithm, such as `bully`
    /// @param starter its number; 0 for all nodes but n
    /// @param isCrashed whether node n has crashed before
    public static ElectionTrial started(
            Situation situation, String algorithm, int n, int starter, boolean isCrashed, ElectionCost theory) {
        String nodes = starter > 0
                ? "p" + starter
                : IntStream.range(1, n).mapToObj(i -> "p" + i).collect(Collectors.joining(", ", "[", "]"));
        String yaml = "nodes: {p: {run: " + algorithm + ", count: " + n + ", params: {initial-leader: highest,"
                + " probe-every: never, answer-within: 1s, coordinator-within: 10h}}}\n"
                + (isCrashed ? "faults: [{at: 1s, crash: p" + n + "}]\n" : "")
                + "workload: [{at: 2s, do: elect, node: " + nodes + "}]\n";
        return of(situation, n, starter > 0 ? nodes : "all but p" + n, theory, yaml);
    }

    /// The starters where node n has crashed: node n − 1 takes its place.
    public static ImmutableSet<Integer> below(int n, ImmutableList<Integer> starters) {
        return starters.stream().map(i -> StrictMath.min(i, n - 1)).collect(ImmutableSet.toImmutableSet());
    }

    /// An election in a scenario.
    ///
    /// @param yaml the scenario file without `stop` and `network`
    public static ElectionTrial of(Situation situation, int n, String starter, ElectionCost theory, String yaml) {
        return new ElectionTrial(situation, n, starter, theory, STOP_AND_NETWORK + yaml);
    }

    /// The counts of a run, from the parts of `election.messages`.
    ElectionCost cost(ImmutableMap<String, Double> parts) {
        ImmutableMap.Builder<String, Count> kinds = ImmutableMap.builder();
        for (String kind : theory.kinds().keySet()) {
            kinds.put(
                    kind,
                    new Count(
                            Objects.requireNonNull(parts.get(kind)),
                            Objects.requireNonNull(parts.get(kind + "-to-dead"))));
        }
        return new ElectionCost(kinds.buildOrThrow());
    }

    /// Measured minus closed form, by message type.
    ImmutableMap<String, Double> difference(ElectionCost measured) {
        Map<String, Double> expected = theory.parts();
        return measured.parts().entrySet().stream()
                .collect(ImmutableMap.toImmutableMap(
                        Map.Entry::getKey,
                        part -> part.getValue() - Objects.requireNonNull(expected.get(part.getKey()))));
    }
}
