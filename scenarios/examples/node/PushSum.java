import dsim.actor.Address;
import dsim.algorithm.Node;
import dsim.algorithm.Param;
import java.time.Duration;
import java.util.List;

record Half(double sum, double weight) {}

record Settings(@Param(value = "the number of rounds", byDefault = "40", min = "1") int rounds) {}

/// Every node estimates the mean of all ids as sum / weight. In each round, it gives half of both to a neighbour.
///
/// Source: D. Kempe, A. Dobra and J. Gehrke, "Gossip-based computation of aggregate information", FOCS 2003.
class PushSum extends Node<Half> {
    double sum = id();
    double weight = 1;
    int roundsLeft;

    PushSum(Settings settings) {
        roundsLeft = settings.rounds();
    }

    public void onStart() {
        if (!neighbours().isEmpty()) onTimer("round");
    }

    public void onTimer(Object timer) {
        sum /= 2;
        weight /= 2;
        send(random().pick(neighbours()), new Half(sum, weight));
        if (--roundsLeft > 0) setTimer(timer, Duration.ofMillis(50));
    }

    public void onMessage(Address from, Half half) {
        sum += half.sum();
        weight += half.weight();
    }

    /// The estimates approach the true mean only because no part of a sum or weight is ever lost.
    @Finally
    static boolean massIsConserved(List<PushSum> all) {
        double sum = all.stream().mapToDouble(node -> node.sum).average().orElseThrow();
        double weight = all.stream().mapToDouble(node -> node.weight).average().orElseThrow();
        return Math.abs(sum / mean(all) - 1) < 1e-9 && Math.abs(weight - 1) < 1e-9;
    }

    /// The largest relative error of an estimate.
    @Measure
    static double error(List<PushSum> all) {
        double mean = mean(all);
        return all.stream().mapToDouble(node -> Math.abs(node.sum / node.weight / mean - 1)).max().orElseThrow();
    }

    static double mean(List<PushSum> all) {
        return all.stream().mapToInt(Node::id).average().orElseThrow();
    }
}
