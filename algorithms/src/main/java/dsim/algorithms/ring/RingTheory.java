package dsim.algorithms.ring;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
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
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Message counts of elections on the textbook ring, in closed form. No message is lost and no node crashes meanwhile.
/// An election takes two laps, in each of which every live node sends one message to the next live one. On the first
/// lap each dead node gets one message from its predecessor; the second lap skips it, since it is not in the list.
///
/// Source: derived from the algorithm as presented by A. Tanenbaum and M. van Steen, and by A. Silberschatz and P.
/// Galvin. Acknowledgements and probes are not counted.
public final class RingTheory {

    private static final ClosedForm ONE_CRASHED =
            new ClosedForm("2n − 1", n -> elections(1, n - 1, 1).total().all());

    /// The closed forms of the total with one node dead.
    static final ClosedForms CLOSED_FORMS = new ClosedForms(
            "ring",
            "n only: each election takes two laps",
            ONE_CRASHED,
            ONE_CRASHED,
            ONE_CRASHED,
            (n, starters, _) -> elections(n, starters));

    private static final Situation CRASHED =
            new Situation("highest node crashed", ONE_CRASHED.formula(), Role.POPULATION);
    private static final Situation ALL_NOTICE =
            new Situation("highest crashed, all others start", "(n − 1)(2n − 1)", Role.NONE);

    /// Each of n elections carries lists of up to n nodes: more live nodes take too much memory.
    private static final int ALL_NOTICE_MAX = 256;

    static final ImmutableList<Comparison> COMPARISONS = ImmutableList.of(
            Comparison.of(Start.ONE, 1, ONE_CRASHED, CRASHED)
                    .withWorstByLiveNodes("2m + 1")
                    .withAcks("4m + 1"),
            Comparison.of(
                            Start.ALL,
                            1,
                            new ClosedForm(
                                    ALL_NOTICE.formula(),
                                    n -> elections(n - 1, n - 1, 1).total().all()),
                            ALL_NOTICE)
                    .withWorstByLiveNodes("m(2m + 1)")
                    .withAcks("m(4m + 1)"));

    private RingTheory() {}

    /// The elections whose messages can be counted: the highest node is dead, one node starts, or all others.
    static ImmutableList<ElectionTrial> elections(int n, ImmutableList<Integer> starters) {
        ImmutableList.Builder<ElectionTrial> trials = ImmutableList.builder();
        for (int i : ElectionTrial.below(n, starters)) {
            trials.add(ElectionTrial.started(CRASHED, "ring", n, i, true, elections(1, n - 1, 1)));
        }
        if (n - 1 <= ALL_NOTICE_MAX) {
            trials.add(ElectionTrial.started(ALL_NOTICE, "ring", n, 0, true, elections(n - 1, n - 1, 1)));
        }
        return trials.build();
    }

    /// The cost of the elections of a run in which no live node was skipped, and no lap was left over or unfinished.
    static Supplier<ImmutableList<String>> of(Deployment<Ring.Config> run, SharedAggregates shared) {
        ElectionHistory history = ElectionHistory.of(shared, RingMessage.COUNTED);
        List<Duration> timeouts =
                Lists.transform(run.groups(), group -> group.config().answerWithin());
        int n = run.nodes().size();
        return () -> {
            Set<ObservedElection> regular = regular(history, Collections.min(timeouts), Collections.max(timeouts));
            return history.statements(
                    n,
                    election -> Optional.of(election).filter(regular::contains).map(each -> predict(n, each)));
        };
    }

    /// The elections to which the formulas apply. If there are several laps, one lap may still wait for a dead node
    /// when all nodes agree.
    private static Set<ObservedElection> regular(
            ElectionHistory history, Duration shortestTimeout, Duration longestTimeout) {
        Set<ObservedElection> regular = new HashSet<>();
        boolean isAtRest = true;
        for (ObservedElection election : history.elections()) {
            boolean isSilent = election.silence().compareTo(longestTimeout) > 0;
            boolean isRegular = isAtRest
                    && election.isUndisturbed()
                    && election.held() == election.starters()
                    && election.longestDelay().multipliedBy(2).compareTo(shortestTimeout) < 0
                    && (isSilent || election.held() == 1 || election.dead().isEmpty());
            if (isRegular) {
                regular.add(election);
            }
            isAtRest = isRegular || isSilent;
        }
        return regular;
    }

    private static Prediction predict(int n, ObservedElection election) {
        int dead = election.dead().size();
        int starters = election.starters();
        String nodes = dead == 0 ? "all n = " + n + " nodes alive" : "f = " + dead + " of n = " + n + " nodes dead";
        String laps = dead == 0 ? "2n" : "2n − f";
        return new Prediction(
                starters == 1
                        ? "one starter, " + nodes + ": " + laps
                        : "k = " + starters + " starters, " + nodes + ": k(" + laps + ")",
                elections(starters, n - dead, dead));
    }

    /// One election for each of several starters: 2 messages for each live node and election, and one for each dead
    /// node and election.
    ///
    /// @param starters number of nodes that start an election, at the same time or not; 1 to `live`
    /// @param live number of live nodes, at least 1
    /// @param dead number of dead nodes, not negative
    /// @throws IllegalArgumentException if one is out of range
    public static ElectionCost elections(int starters, int live, int dead) {
        if (live < 1 || dead < 0) {
            throw new IllegalArgumentException("a ring needs at least 1 live node, not " + live + " and " + dead);
        }
        if (starters < 1 || starters > live) {
            throw new IllegalArgumentException("1 to " + live + " nodes start an election, not " + starters);
        }
        double laps = starters;
        Count first = new Count(laps * (live + dead), laps * dead);
        Count second = Count.of(laps * live);
        return new ElectionCost(ImmutableMap.of(ElectionCost.ELECTION, first, ElectionCost.COORDINATOR, second));
    }
}
