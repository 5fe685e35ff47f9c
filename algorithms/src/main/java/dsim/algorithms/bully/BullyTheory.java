package dsim.algorithms.bully;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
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
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/// Message counts of one Bully election, in closed form. The nodes have the ids 1 to n and know each other, no message
/// is lost, and each node that receives an ELECTION answers it and holds its own election once. With d = n − i nodes
/// above the starter i, these send d(d + 1)/2 ELECTION; all but those to a dead node are answered; the winner announces
/// itself to n − 1 nodes.
///
/// Source: derived from H. Garcia-Molina, IEEE Trans. Computers C-31(1), 1982, as presented by A. Tanenbaum and M. van
/// Steen. Probes are not counted.
public final class BullyTheory {

    /// The closed forms of the total with the highest node dead.
    static final ClosedForms CLOSED_FORMS = new ClosedForms(
            "Bully",
            "the node that notices the crash of the highest one: best n − 1, worst 1",
            new ClosedForm("n", n -> coordinatorCrashed(n, n - 1).total().all()),
            new ClosedForm("n(2n − 1)/6 + n − 1", BullyTheory::coordinatorCrashedMean),
            new ClosedForm("n² − n", n -> coordinatorCrashed(n, 1).total().all()),
            (n, starters, _) -> elections(n, starters));

    private static final Situation CRASHED =
            new Situation("highest node crashed", "d² + n − 1, d nodes above the starter", Role.POPULATION);
    private static final Situation ALL_NOTICE = new Situation("highest crashed, all others start", "n² − n", Role.NONE);
    private static final Situation FALSE_ALARM = new Situation("all nodes alive", "d(d + 1) + n − 1", Role.NONE);

    static final ImmutableList<Comparison> COMPARISONS = ImmutableList.of(
            new Comparison(
                            Start.ONE,
                            1,
                            CLOSED_FORMS.variable(),
                            CLOSED_FORMS.best(),
                            new ClosedForm("(2n² + 5n − 6)/6", BullyTheory::coordinatorCrashedMean),
                            CLOSED_FORMS.worst(),
                            ImmutableSet.of(CRASHED))
                    .withWorstByLiveNodes("m² + m"),
            Comparison.of(Start.ALL, 1, CLOSED_FORMS.worst(), ALL_NOTICE).withWorstByLiveNodes("m² + m"));

    private BullyTheory() {}

    /// The elections whose messages can be counted: each starter with the highest node dead and alive, and all at once.
    static ImmutableList<ElectionTrial> elections(int n, ImmutableList<Integer> starters) {
        ImmutableList.Builder<ElectionTrial> trials = ImmutableList.builder();
        for (int i : ElectionTrial.below(n, starters)) {
            trials.add(ElectionTrial.started(CRASHED, "bully", n, i, true, coordinatorCrashed(n, i)));
        }
        for (int i : starters) {
            trials.add(ElectionTrial.started(FALSE_ALARM, "bully", n, i, false, falseAlarm(n, i)));
        }
        return trials.add(ElectionTrial.started(ALL_NOTICE, "bully", n, 0, true, coordinatorCrashedAllNotice(n)))
                .build();
    }

    /// The cost of the elections of a run that took the course above, with no node dead or only the highest.
    static Supplier<ImmutableList<String>> of(Deployment<Bully.Config> run, SharedAggregates shared) {
        ElectionHistory history = ElectionHistory.of(shared, BullyMessage.COUNTED);
        return () -> history.statements(run.nodes().size(), BullyTheory::predict);
    }

    private static Optional<Prediction> predict(ObservedElection election) {
        ImmutableList<Address> ranking = election.ranking();
        OptionalInt starter = election.cascadeFrom();
        int n = ranking.size();
        if (n < 2 || starter.isEmpty() || !election.dead().stream().allMatch(ranking.get(n - 1)::equals)) {
            return Optional.empty();
        }
        int i = starter.getAsInt();
        String above = "d = " + (n - i) + " nodes above the lowest starter: ";
        return Optional.of(
                election.dead().isEmpty()
                        ? new Prediction(
                                "all n = " + n + " nodes alive, " + above + "d(d + 1) + n − 1", falseAlarm(n, i))
                        : new Prediction(
                                "highest of n = " + n + " nodes dead, " + above + "d² + n − 1",
                                coordinatorCrashed(n, i)));
    }

    /// The highest node is dead and node i starts: d² + n − 1 messages, d + 1 of them to the dead node.
    ///
    /// @param n number of nodes, the dead one included; at least 2
    /// @param i the starter, 1 to n − 1
    /// @throws IllegalArgumentException if one is out of range
    public static ElectionCost coordinatorCrashed(int n, int i) {
        check(n, i, n - 1);
        double d = n - i;
        return cost(new Count(d * (d + 1) / 2, d), d * (d - 1) / 2, new Count(n - 1, 1));
    }

    /// The highest node is dead and all others start at once: the same as if the lowest had started, since each node
    /// holds its own election once in both cases.
    ///
    /// @param n number of nodes, the dead one included; at least 2
    /// @throws IllegalArgumentException if it is out of range
    public static ElectionCost coordinatorCrashedAllNotice(int n) {
        return coordinatorCrashed(n, 1);
    }

    /// All nodes are alive and node i starts nevertheless: d(d + 1) + n − 1 messages.
    ///
    /// @param n number of nodes, at least 2
    /// @param i the starter, 1 to n
    /// @throws IllegalArgumentException if one is out of range
    public static ElectionCost falseAlarm(int n, int i) {
        check(n, i, n);
        double d = n - i;
        return cost(Count.of(d * (d + 1) / 2), d * (d + 1) / 2, Count.of(n - 1));
    }

    /// The mean total with the highest node dead, over all starters with equal probability: n(2n − 1)/6 + n − 1.
    ///
    /// @param n number of nodes, the dead one included; at least 2
    /// @throws IllegalArgumentException if it is out of range
    public static double coordinatorCrashedMean(int n) {
        check(n, 1, 1);
        return n * (2.0 * n - 1) / 6 + n - 1;
    }

    private static ElectionCost cost(Count election, double ok, Count coordinator) {
        return new ElectionCost(ImmutableMap.of(
                ElectionCost.ELECTION, election,
                ElectionCost.OK, Count.of(ok),
                ElectionCost.COORDINATOR, coordinator));
    }

    private static void check(int n, int i, int last) {
        if (n < 2) {
            throw new IllegalArgumentException("an election needs at least 2 nodes, not " + n);
        }
        if (i < 1 || i > last) {
            throw new IllegalArgumentException("the starter must be 1 to " + last + ", not " + i);
        }
    }
}
