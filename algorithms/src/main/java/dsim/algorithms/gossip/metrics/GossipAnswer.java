package dsim.algorithms.gossip.metrics;

import dsim.check.Measurement;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The result of a gossip run in words. */
final class GossipAnswer {

    private GossipAnswer() {}

    static String of(Function<String, Measurement> metric) {
        List<String> answer = new ArrayList<>();
        Measurement edges = metric.apply("overlay.edges");
        edges.value()
                .ifPresent(links -> answer.add("The overlay ends with " + Numbers.counted((long) links, "link")
                        + " between "
                        + Numbers.counted(
                                edges.parts().getOrDefault("peers", 0.0).longValue(), "peer")
                        + "."));
        metric.apply("overlay.alpha")
                .value()
                .ifPresent(alpha -> answer.add("The usual fit of its degrees gives α\u00a0=\u00a0"
                        + Numbers.fixed(alpha, 2) + " ('measure alpha' tests for a power law)."));
        metric.apply("gossip.coverage")
                .value()
                .ifPresent(share -> answer.add(
                        "A message reaches " + Numbers.significant(100 * share, 4) + "\u00a0% of the peers."));
        metric.apply("gossip.detection")
                .value()
                .ifPresent(seconds ->
                        answer.add("Neighbours detect a crash within " + Numbers.fixed(seconds, 1) + "\u00a0s."));
        return String.join(" ", answer);
    }
}
