package dsim.algorithms.changroberts;

import com.google.common.base.Functions;
import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.history.ElectionCost.Count;
import dsim.algorithms.election.history.ElectionHistory;
import dsim.algorithms.election.history.ElectionHistory.Prediction;
import dsim.algorithms.election.history.ObservedElection;
import dsim.algorithms.election.study.ClosedForms;
import dsim.algorithms.election.study.ClosedForms.ClosedForm;
import dsim.algorithms.election.study.Comparison;
import dsim.algorithms.election.study.Comparison.Start;
import dsim.algorithms.election.study.ElectionTrial;
import dsim.algorithms.election.study.ElectionTrial.Role;
import dsim.algorithms.election.study.ElectionTrial.Situation;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Message counts of Chang and Roberts' algorithm when all n nodes start together, in closed form. The announcement
/// takes n COORDINATOR in every case, and is not part of the figures of the paper.
///
/// Source: E. Chang, R. Roberts, Comm. ACM 22(5), 1979.
public final class ChangRobertsTheory {

    /// The closed forms of the total.
    static final ClosedForms CLOSED_FORMS = new ClosedForms(
            "Chang–Roberts",
            "the order of the ids on the ring: best rising, worst falling; all nodes start together",
            new ClosedForm("3n − 1", n -> best(n).total().all()),
            new ClosedForm("n·H(n) + n", n -> mean(n).total().all()),
            new ClosedForm("n(n + 1)/2 + n", n -> worst(n).total().all()),
            (n, starters, placements) -> elections(n, starters, placements));

    private static final Situation BEST = new Situation("rising ids", "2n − 1 + n", Role.EXTREME);
    private static final Situation WORST = new Situation("falling ids", "n(n + 1)/2 + n", Role.EXTREME);
    private static final Situation RANDOM =
            new Situation("random order", "sum of distances to the next higher + n", Role.SAMPLE);

    private static final Situation ONE_STARTS =
            new Situation("one node starts", "2n + d, d hops to the highest", Role.NONE);

    static final ImmutableList<Comparison> COMPARISONS = ImmutableList.of(
            new Comparison(
                    Start.ONE,
                    0,
                    "the hops from the starter to the highest node: best 0, worst n − 1",
                    new ClosedForm("2n", n -> startedByOne(n, 0).total().all()),
                    new ClosedForm(
                            "(5n − 1)/2",
                            n -> startedByOne(n, (n - 1) / 2.0).total().all()),
                    new ClosedForm("3n − 1", n -> startedByOne(n, n - 1).total().all()),
                    ImmutableSet.of(ONE_STARTS)),
            Comparison.of(Start.ALL, 0, CLOSED_FORMS, BEST, WORST, RANDOM));

    private ChangRobertsTheory() {}

    /// The elections whose messages can be counted: the best, the worst and random placements, and single starters.
    static ImmutableList<ElectionTrial> elections(
            int n, ImmutableList<Integer> starters, ImmutableList<Seed> placements) {
        ImmutableList<Integer> rising = IntStream.rangeClosed(1, n).boxed().collect(ImmutableList.toImmutableList());
        ImmutableList.Builder<ElectionTrial> trials = ImmutableList.builder();
        trials.add(trial(BEST, rising, "rising", best(n)));
        trials.add(trial(WORST, rising.reverse(), "falling", worst(n)));
        for (Seed seed : placements) {
            ImmutableList<Integer> placed =
                    ImmutableList.copyOf(new Rng(StreamKey.of(seed, "placement").with(n)).shuffled(rising));
            trials.add(trial(RANDOM, placed, "seed " + seed, placed(placed)));
        }
        for (int i : starters) {
            trials.add(ElectionTrial.of(
                    ONE_STARTS,
                    n,
                    "p" + i,
                    startedByOne(n, n - i),
                    "nodes: {p: {run: chang-roberts, count: " + n + ", params: {initial-leader: highest}}}\n"
                            + "workload: [{at: 2s, do: elect, node: p" + i + "}]\n"));
        }
        return trials.build();
    }

    /// One ELECTION for each hop to the highest node, whose id then goes round.
    private static ElectionCost startedByOne(int n, double hops) {
        return cost(n, hops + n);
    }

    private static ElectionTrial trial(
            Situation situation, ImmutableList<Integer> ranks, String order, ElectionCost theory) {
        String identities =
                ranks.stream().map(rank -> "{days: 0, su-id: " + rank + "}").collect(Collectors.joining(", "));
        return ElectionTrial.of(
                situation,
                ranks.size(),
                order,
                theory,
                "nodes: {p: {run: chang-roberts, count: " + ranks.size() + ", identity: [" + identities + "]}}\n");
    }

    /// The cost of the elections of a run that all nodes started together.
    static Supplier<ImmutableList<String>> of(Deployment<ChangRoberts.Config> run, SharedAggregates shared) {
        ElectionHistory history = ElectionHistory.of(shared, ChangRobertsMessage.COUNTED);
        int n = run.nodes().size();
        return () -> {
            ImmutableList<String> exact = history.statements(n, election -> predict(run.nodes(), election));
            return exact.isEmpty() ? exact : ImmutableList.copyOf(Iterables.concat(exact, List.of(otherPlacements(n))));
        };
    }

    private static Optional<Prediction> predict(ImmutableList<Address> ring, ObservedElection election) {
        return election.isStartedByAllAtOnce()
                ? Optional.of(new Prediction(
                        "all n = " + ring.size() + " nodes start together: sum of distances to the next higher + n",
                        placed(ranks(ring, election.ranking()))))
                : Optional.empty();
    }

    private static ImmutableList<Integer> ranks(List<Address> ring, List<Address> ranking) {
        ImmutableMap<Address, Integer> ranks =
                Maps.uniqueIndex(ContiguousSet.closedOpen(0, ranking.size()), ranking::get);
        return ImmutableList.copyOf(Lists.transform(ring, Functions.forMap(ranks)));
    }

    private static String otherPlacements(int n) {
        return "over all placements, such an election costs from "
                + ElectionCost.text(best(n).total().all()) + " (3n − 1) to "
                + ElectionCost.text(worst(n).total().all()) + " (n(n + 1)/2 + n), in the mean "
                + ElectionCost.text(mean(n).total().all()) + " (n·H(n) + n)";
    }

    /// The best placement: each node is followed by the next higher one. 2n − 1 ELECTION, since all but the highest id
    /// end at the next node.
    ///
    /// @param n number of nodes, at least 1
    /// @throws IllegalArgumentException if it is out of range
    public static ElectionCost best(int n) {
        return cost(n, 2.0 * n - 1);
    }

    /// The worst placement: each node is followed by the next lower one. n(n + 1)/2 ELECTION, since each id reaches the
    /// highest node.
    ///
    /// @param n number of nodes, at least 1
    /// @throws IllegalArgumentException if it is out of range
    public static ElectionCost worst(int n) {
        return cost(n, n * (n + 1.0) / 2);
    }

    /// The mean over all placements with equal probability: n(1 + 1/2 + ... + 1/n) ELECTION.
    ///
    /// @param n number of nodes, at least 1
    /// @throws IllegalArgumentException if it is out of range
    public static ElectionCost mean(int n) {
        double harmonic = 0;
        for (int k = n; k > 0; k--) {
            harmonic += 1.0 / k;
        }
        return cost(n, n * harmonic);
    }

    /// One placement. Each id travels to the next higher node, and the highest all the way round: the number of
    /// ELECTION is the sum of these distances.
    ///
    /// @param ranks distinct ranks in the order of the ring, the largest wins; not empty
    /// @throws IllegalArgumentException if it is empty
    public static ElectionCost placed(ImmutableList<Integer> ranks) {
        int n = ranks.size();
        double elections = 0;
        for (int from = 0; from < n; from++) {
            int distance = 1;
            while (distance < n && ranks.get((from + distance) % n) < ranks.get(from)) {
                distance++;
            }
            elections += distance;
        }
        return cost(n, elections);
    }

    private static ElectionCost cost(int n, double elections) {
        if (n < 1) {
            throw new IllegalArgumentException("a ring needs at least 1 node, not " + n);
        }
        return new ElectionCost(
                ImmutableMap.of(ElectionCost.ELECTION, Count.of(elections), ElectionCost.COORDINATOR, Count.of(n)));
    }
}
