package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dsim.algorithm.Trials;
import dsim.algorithm.advice.Invocation;
import dsim.algorithm.advice.SeededTrials;
import dsim.document.Document;
import dsim.random.Seed;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;

/// Measures how often elections end in agreement if messages are lost, how long it lasts, and what they cost. All
/// algorithms get the same seeds.
///
/// @param sizes the numbers of live nodes
record LossStudy(
        ImmutableSortedSet<Integer> sizes,
        ImmutableSortedSet<Double> losses,
        Starter starter,
        ImmutableList<Seed> seeds) {

    Document report(Trials trials) {
        List<Contender> contenders = trials.providers(MeasuredElection.class).stream()
                .flatMap(algorithm -> algorithm.underLoss().stream())
                .toList();
        ImmutableList.Builder<LossTrial> plan = ImmutableList.builder();
        for (int live : sizes) {
            for (double loss : losses) {
                contenders.forEach(contender -> plan.add(new LossTrial(contender, live, loss, starter)));
            }
        }
        ImmutableList<LossTrial> planned = plan.build();
        ImmutableListMultimap<LossTrial, LossTrial.Run> runs =
                Multimaps.index(run(planned, (SeededTrials) trials), LossTrial.Run::trial);
        // After an interruption, the trials must still have the same seeds.
        Set<Seed> finished = new HashSet<>(seeds);
        planned.forEach(trial ->
                finished.retainAll(ImmutableSet.copyOf(Lists.transform(runs.get(trial), LossTrial.Run::seed))));
        if (finished.isEmpty()) {
            throw new CancellationException();
        }
        ImmutableList<LossResult> results = planned.stream()
                .map(trial -> LossResult.of(
                        trial,
                        runs.get(trial).stream()
                                .filter(run -> finished.contains(run.seed()))
                                .toList()))
                .collect(ImmutableList.toImmutableList());
        LossReport report = new LossReport(results, starter, finished.size(), finished.size() == seeds.size());
        return report.document()
                .withNext(report.failedRuns()
                        .map(run -> ((Invocation) trials).command(run.arguments()))
                        .toList());
    }

    /// Runs all trials with the first seed, then with the second, and so on. So the pace is steady, and shows how long
    /// the rest will take.
    private ImmutableList<LossTrial.Run> run(List<LossTrial> planned, SeededTrials trials) {
        List<Function<Seed, LossTrial.Run>> scenarios =
                planned.stream().map(trial -> trial.prepare(trials)).toList();
        ImmutableList.Builder<Supplier<LossTrial.Run>> runs = ImmutableList.builder();
        for (Seed seed : seeds) {
            scenarios.forEach(scenario -> runs.add(() -> scenario.apply(seed)));
        }
        return trials.runMixed(runs.build().reverse(), Supplier::get).reverse(); // the last of the list starts first
    }
}
