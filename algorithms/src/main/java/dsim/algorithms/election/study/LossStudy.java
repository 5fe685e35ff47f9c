package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import dsim.algorithm.Trials;
import dsim.algorithm.advice.SeededTrials;
import dsim.document.Document;
import dsim.random.Seed;
import java.util.List;

/**
 * Measures how often elections end in agreement if messages are lost, and what they cost. All algorithms get the same seeds.
 *
 * @param sizes the numbers of live nodes
 */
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
        ImmutableList<LossResult> results =
                trials.run(planned, trial -> LossResult.of(trial, trial.run(seeds, (SeededTrials) trials)));
        return new LossReport(results, starter, seeds.size(), results.size() == planned.size()).document();
    }
}
