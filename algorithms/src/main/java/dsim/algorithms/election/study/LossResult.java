package dsim.algorithms.election.study;

import dsim.algorithms.election.study.LossTrial.Run;
import dsim.document.Value.Estimate;
import dsim.reports.stats.Proportion;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The summary of a trial over all seeds. Each estimate has its 95 % interval, if the runs give one.
 *
 * @param messages the mean of all messages, over all runs
 * @param millis the mean time to agreement, over the runs that have agreed; not a number if there are none
 * @param election the mean of the messages that the formulas count; the rest are {@code acks} and {@code probes}
 */
record LossResult(
        LossTrial trial,
        Proportion agreed,
        RunMean messages,
        RunMean millis,
        double election,
        double acks,
        double probes) {

    static LossResult of(LossTrial trial, List<Run> runs) {
        double[] millis = runs.stream()
                .flatMap(run -> run.time().stream())
                .mapToDouble(time -> time.toNanos() / 1e6)
                .toArray();
        return new LossResult(
                trial,
                new Proportion(millis.length, runs.size()),
                RunMean.of(runs.stream().mapToDouble(Run::messages).toArray()),
                RunMean.of(millis),
                mean(runs, Run::election),
                mean(runs, Run::acks),
                mean(runs, Run::probes));
    }

    private static double mean(List<Run> runs, ToDoubleFunction<Run> value) {
        return runs.stream().mapToDouble(value).average().orElseThrow();
    }

    /** The percentage of the runs that have ended in agreement. */
    Estimate agreement() {
        return new Estimate(100.0 * agreed.hits() / agreed.trials(), 100 * agreed.low(), 100 * agreed.high());
    }

    String name() {
        return trial.contender().name();
    }
}
