package dsim.algorithms.election.study;

import dsim.algorithms.election.study.LossTrial.Run;
import dsim.document.Value.Estimate;
import dsim.reports.stats.MeanInterval;
import dsim.reports.stats.Proportion;
import dsim.reports.stats.Summary;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// The summary of a trial over all seeds. Each estimate has its 95 % interval, if the runs give one.
///
/// @param messages the mean of the messages until the first agreement, over all runs
/// @param millis the mean time to agreement, over the runs that have agreed; not a number if there are none
/// @param election the mean of the messages that the formulas count; the rest are `acks` and `probes`
/// @param agreedShare the share of the whole run in which the nodes agree
/// @param totalMessages the messages of the whole run
/// @param failed the first run that has not reached agreement
record LossResult(
        LossTrial trial,
        Proportion agreed,
        RunMean messages,
        RunMean millis,
        double election,
        double acks,
        double probes,
        double medianMillis,
        RunMean agreedShare,
        RunMean totalMessages,
        Optional<Run> failed) {

    static LossResult of(LossTrial trial, List<Run> runs) {
        double[] millis = runs.stream()
                .flatMap(run -> run.millis().stream())
                .mapToDouble(Double::doubleValue)
                .toArray();
        return new LossResult(
                trial,
                new Proportion(millis.length, runs.size()),
                RunMean.of(runs.stream().mapToDouble(Run::messages).toArray()),
                RunMean.of(millis),
                mean(runs, Run::election),
                mean(runs, Run::acks),
                mean(runs, Run::probes),
                millis.length == 0 ? Double.NaN : Summary.of(millis).median(),
                RunMean.of(runs.stream().mapToDouble(Run::agreedShare).toArray(), MeanInterval.Kind.SHARE),
                RunMean.of(runs.stream().mapToDouble(Run::totalMessages).toArray()),
                runs.stream().filter(run -> run.millis().isEmpty()).findFirst());
    }

    private static double mean(List<Run> runs, ToDoubleFunction<Run> value) {
        return runs.stream().mapToDouble(value).average().orElseThrow();
    }

    /// The percentage of the runs that have reached agreement.
    Estimate agreement() {
        return new Estimate(100.0 * agreed.hits() / agreed.trials(), 100 * agreed.low(), 100 * agreed.high());
    }

    /// The percentage of the time in which the nodes agree.
    Estimate timeAgreed() {
        Estimate share = agreedShare.estimate();
        return new Estimate(100 * share.mean(), 100 * share.low(), 100 * share.high());
    }

    String name() {
        return trial.contender().name();
    }
}
