package dsim.algorithms.gossip.metrics;

import dsim.check.Measurement;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The result of a gossip run in words. */
final class GossipAnswer {

    /** With fewer degrees, a fit is badly biased (Clauset, Shalizi and Newman 2009, section 3.2). */
    private static final int PEERS_FOR_ALPHA = 50;

    private GossipAnswer() {}

    static String of(Function<String, Measurement> metric) {
        List<String> answer = new ArrayList<>();
        Measurement edges = metric.apply("overlay.edges");
        if (edges.value().isPresent()) {
            answer.add(size(edges));
        }
        Measurement fit = metric.apply("overlay.alpha");
        if (fit.samples() >= PEERS_FOR_ALPHA) {
            answer.add(exponent(fit));
        }
        metric.apply("gossip.coverage")
                .value()
                .ifPresent(share -> answer.add(
                        share == 1
                                ? "Every message reaches all peers that have joined and stay up."
                                : "On average, a message reaches " + Numbers.percent(share) + " of the peers."));
        metric.apply("gossip.hops")
                .value()
                .ifPresent(hops -> answer.add("On average, it crosses " + Numbers.significant(hops, 3)
                        + " links to reach a peer, which receives "
                        + Numbers.significant(
                                1 + metric.apply("gossip.redundancy").value().orElse(0), 3) + " copies."));
        metric.apply("gossip.detection")
                .value()
                .ifPresent(seconds -> answer.add("The slowest detection of a crash by a neighbour takes "
                        + Numbers.fixed(seconds, 1) + "\u00a0s."));
        return String.join(" ", answer);
    }

    static String size(Measurement edges) {
        return "The overlay ends with " + Numbers.counted((long) edges.value().orElse(0), "link") + " between "
                + Numbers.counted(edges.samples(), "peer") + ".";
    }

    static String exponent(Measurement fit) {
        if (fit.value().isEmpty()) {
            return "There is no α, because a fit needs linked peers with different degrees.";
        }
        return "The usual fit of its degrees gives α\u00a0=\u00a0"
                + Numbers.fixed(fit.value().getAsDouble(), 2)
                + (fit.samples() < PEERS_FOR_ALPHA
                        ? ", which is unreliable with fewer than " + PEERS_FOR_ALPHA + " peers."
                        : ", which alone does not show that they follow a power law.");
    }
}
