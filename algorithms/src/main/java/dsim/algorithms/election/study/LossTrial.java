package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.advice.SeededTrials;
import dsim.algorithms.election.AgreementWatch;
import dsim.algorithms.election.ElectionCost;
import dsim.check.Measurement;
import dsim.random.Seed;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An election on a lossy network: the leader has crashed, and one live node starts.
 *
 * @param live the number of live nodes
 * @param loss the probability that a message is lost
 */
record LossTrial(Contender contender, int live, double loss, Starter starter) {

    static final int LATENCY_MILLIS = 1;
    static final int ANSWER_MILLIS = 10;
    static final int PROBE_SECONDS = 1;
    static final int REPEAT_SECONDS = 2;
    static final int LIMIT_SECONDS = 30;

    /** Up to this size, an election without loss ends before the first probe, so that it costs what its formula says. */
    static final int NODES_MAX = 256;

    /**
     * The result of one seed.
     *
     * @param time the time to agreement; empty if the run has ended without agreement
     * @param election the messages that the formulas count
     * @param probes the probes and their answers
     */
    record Run(Optional<Duration> time, double election, double acks, double probes) {

        double messages() {
            return election + acks + probes;
        }
    }

    ImmutableList<Run> run(List<Seed> seeds, SeededTrials trials) {
        SeededTrials.Prepared scenario = trials.prepare(scenario());
        ImmutableList.Builder<Run> runs = ImmutableList.builder();
        for (Seed seed : seeds) {
            AgreementWatch watch = new AgreementWatch();
            Measurement messages = scenario.measure("election.messages", seed, watch);
            Map<String, Double> parts = messages.parts();
            runs.add(new Run(
                    watch.timeToAgreement(),
                    messages.value().orElseThrow(),
                    parts.getOrDefault(ElectionCost.ACK, 0.0),
                    parts.getOrDefault("PROBE", 0.0) + parts.getOrDefault("PROBE-ANSWER", 0.0)));
        }
        return runs.build();
    }

    private String scenario() {
        return "stop: {at: " + LIMIT_SECONDS + "s, max-events: 1000000000}\n"
                + "network: {latency: " + LATENCY_MILLIS + "ms, order: any, loss: "
                + percent().toPlainString() + "%}\n"
                + "workload: [{at: 2us, do: elect, node: p" + (starter == Starter.LOWEST ? 1 : live) + "}]\n"
                + nodesWithoutLeader();
    }

    private String nodesWithoutLeader() {
        String group = "nodes: {p: {run: " + contender.run() + ", count: ";
        if (contender.detection() == Contender.Detection.NONE) {
            return group + live + ", params: {initial-leader: none, elect-on-start: false}}}\n";
        }
        return group + (live + 1) + ", params: {initial-leader: highest, answer-within: " + ANSWER_MILLIS
                + "ms, coordinator-within: " + REPEAT_SECONDS
                + "s, probe-every: " + (contender.hasProbes() ? PROBE_SECONDS + "s" : "never") + "}}}\n"
                + "faults: [{at: 1us, crash: leader}]\n";
    }

    /** The loss in percent, without the rounding errors of a multiplication. */
    BigDecimal percent() {
        return BigDecimal.valueOf(loss).movePointRight(2).stripTrailingZeros();
    }

    String lossText() {
        return percent().toPlainString() + "\u00a0%";
    }
}
