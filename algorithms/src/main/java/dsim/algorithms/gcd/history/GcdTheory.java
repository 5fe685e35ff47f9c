package dsim.algorithms.gcd.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.history.ElectionCost.Count;
import dsim.algorithms.election.history.ElectionHistory;
import dsim.algorithms.election.history.ObservedElection;
import dsim.algorithms.gcd.protocol.GcdBullyConfig;
import dsim.algorithms.gcd.protocol.GroupMessage;
import java.util.function.Supplier;

/// Message counts of n members that join one after the other, each when the group has agreed, in closed form. Each
/// holds an election when it has joined. No member fails, no message is lost, and each member that receives an ELECTION
/// answers it and holds its own election once.
///
/// Source: derived from the algorithm of H. Garcia-Molina, IEEE Trans. Computers C-31(1), 1982. The k-th member finds k
/// − 1 others. If its identity is the highest, it announces itself to k − 1 members. If it is the lowest, d = k − 1
/// members are above it: d(d + 1)/2 ELECTION, as many OK, and k − 1 COORDINATOR by the highest. Messages to the GCD and
/// probes are not counted.
public final class GcdTheory {

    private GcdTheory() {}

    /// The cost of a run in which all elections are caused by members that join one after the other.
    public static Supplier<ImmutableList<String>> of(Deployment<GcdBullyConfig> run, SharedAggregates shared) {
        ElectionHistory history = ElectionHistory.of(shared, GroupMessage.COUNTED);
        int n = run.nodes().size();
        boolean isPlain = run.groups().stream()
                .map(Deployment.NodeGroup::config)
                .noneMatch(config -> config.unheard() > 0
                        || config.feign()
                        || config.format().otherAnnouncing().isPresent());
        return () -> n > 1 && isPlain && history.elections().size() == n
                ? statements(history.elections())
                : ImmutableList.of();
    }

    private static ImmutableList<String> statements(ImmutableList<ObservedElection> joins) {
        int n = joins.size();
        double asked = 0;
        for (int k = 1; k <= n; k++) {
            ObservedElection join = joins.get(k - 1);
            if (!join.isUndisturbed()
                    || join.ranking().size() != k
                    || !join.dead().isEmpty()
                    || join.cascadeFrom().isEmpty()) {
                return ImmutableList.of();
            }
            double above = k - join.cascadeFrom().getAsInt();
            asked += above * (above + 1) / 2;
        }
        return ImmutableList.of(
                n + " nodes join one after the other, the k-th below d others: sum of d(d + 1) + k − 1 = "
                        + cost(asked, n * (n - 1.0) / 2),
                "over all orders of the identities, this costs from "
                        + ElectionCost.text(ascending(n).total().all()) + " (rising, n(n − 1)/2) to "
                        + ElectionCost.text(descending(n).total().all()) + " (falling, n(n − 1)(2n + 5)/6)");
    }

    /// Each identity is higher than those before it: n(n − 1)/2 messages, all of them announcements.
    ///
    /// @param n number of members, at least 1
    public static ElectionCost ascending(int n) {
        return cost(0, n * (n - 1.0) / 2);
    }

    /// Each identity is lower than those before it: n(n² − 1)/6 ELECTION and OK each, n(n − 1)/2 COORDINATOR, together
    /// n(n − 1)(2n + 5)/6.
    ///
    /// @param n number of members, at least 1
    public static ElectionCost descending(int n) {
        return cost((n - 1.0) * n * (n + 1.0) / 6, n * (n - 1.0) / 2);
    }

    private static ElectionCost cost(double election, double coordinator) {
        return new ElectionCost(ImmutableMap.of(
                ElectionCost.ELECTION, Count.of(election),
                ElectionCost.OK, Count.of(election),
                ElectionCost.COORDINATOR, Count.of(coordinator)));
    }
}
