package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dsim.algorithm.Trials;
import dsim.algorithm.advice.Invocation;
import dsim.algorithms.election.history.ElectionCost;
import dsim.document.Document;
import dsim.random.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Counts the messages of elections on a network that loses nothing, to compare them with the formulas.
///
/// @param initiators how many starting nodes to try in a large network; empty for all
/// @param placements the seeds of the random orders on a ring
record FormulaStudy(ImmutableSet<Integer> sizes, OptionalInt initiators, ImmutableList<Seed> placements) {

    /// Up to this number of nodes, elections are cheap: each node starts one, and all are compared with their formulas.
    static final int ALL_UP_TO = 64;

    /// Up to this number of live nodes, it costs little to let each of them start an election after the leader's crash.
    static final int MEAN_UP_TO = 32;

    /// An election to hold.
    private record Task(MeasuredElection algorithm, boolean areAllStarters, ElectionTrial trial) {}

    Document report(Trials trials) {
        ImmutableList<MeasuredElection> algorithms = trials.providers(MeasuredElection.class);
        List<Task> requested = new ArrayList<>();
        Set<Task> forRanking = new LinkedHashSet<>();
        for (int n : sizes) {
            for (MeasuredElection algorithm : algorithms) {
                requested.addAll(tasks(algorithm, n, n));
                algorithm.comparisons().stream()
                        .filter(each -> !sizes.contains(n + each.dead()))
                        .forEach(each -> forRanking.addAll(withLiveNodes(algorithm, each, n)));
            }
        }
        if (trials instanceof Invocation call && call.isTextOnly()) {
            requested.removeIf(task -> task.trial().n() > ALL_UP_TO && !isPrinted(task));
        }
        ImmutableListMultimap<Boolean, CountedElection> hasRequestedSize = Multimaps.index(
                trials.run(ImmutableList.copyOf(Iterables.concat(requested, forRanking)), task -> hold(task, trials)),
                election -> sizes.contains(election.trial().n()));
        return new ElectionReport(
                        ImmutableList.copyOf(Lists.transform(algorithms, MeasuredElection::closedForms)),
                        ImmutableSortedSet.copyOf(sizes),
                        hasRequestedSize.get(true),
                        hasRequestedSize.get(false))
                .document();
    }

    /// The printed tables count only the live nodes, while the tables of JSON also count a crashed leader.
    private boolean isPrinted(Task task) {
        ImmutableList<Comparison> comparisons = task.algorithm().comparisons();
        return comparisons.isEmpty()
                || comparisons.stream()
                        .anyMatch(each -> each.trials().contains(task.trial().situation())
                                && sizes.contains(task.trial().n() - each.dead()));
    }

    /// The nodes that start an election, one at a time, evenly spread from 1 to n. The requested size decides how many.
    private ImmutableList<Integer> starters(int n, int size) {
        int count = size <= ALL_UP_TO ? n : Math.min(n, initiators.orElse(n));
        return IntStream.range(0, count)
                .mapToObj(k -> 1 + (int) ((n - 1L) * k / Math.max(1, count - 1)))
                .collect(ImmutableList.toImmutableList());
    }

    private List<Task> tasks(MeasuredElection algorithm, int n, int size) {
        ImmutableList<Integer> starters = starters(n, size);
        return algorithm.closedForms().elections().of(n, starters, placements).stream()
                .map(trial -> new Task(algorithm, starters.size() == n, trial))
                .toList();
    }

    /// The elections of a comparison with a number of live nodes beside the crashed nodes. They come on top of the
    /// requested elections, so only the best and the worst case are held, unless the others are needed for a mean that
    /// is cheap or was asked for.
    private List<Task> withLiveNodes(MeasuredElection algorithm, Comparison comparison, int live) {
        List<Task> all = tasks(algorithm, live + comparison.dead(), live).stream()
                .filter(task -> comparison.trials().contains(task.trial().situation()))
                .toList();
        boolean wantsMean = live <= MEAN_UP_TO || initiators.isEmpty();
        if (all.stream().anyMatch(task -> task.trial().situation().role() == ElectionTrial.Role.SAMPLE)
                || (wantsMean && !comparison.best().equals(comparison.worst()))) {
            return all;
        }
        Comparator<Task> byCost =
                Comparator.comparingDouble(task -> task.trial().theory().total().all());
        return Stream.of(all.stream().min(byCost), all.stream().max(byCost))
                .flatMap(Optional::stream)
                .map(task -> new Task(algorithm, false, task.trial()))
                .distinct()
                .toList();
    }

    private static CountedElection hold(Task task, Trials trials) {
        ElectionTrial trial = task.trial();
        ImmutableMap<String, Double> parts =
                trials.measure("election.messages", trial.scenario()).parts();
        return new CountedElection(
                task.algorithm().closedForms(),
                task.algorithm().comparisons(),
                task.areAllStarters(),
                trial,
                trial.cost(parts),
                parts.getOrDefault(ElectionCost.ACK, 0.0));
    }
}
