package dsim.algorithms.election.study;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import dsim.reports.stats.Proportion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the cheapest election at each loss. An election that gives up early is cheap, so only reliable elections compete. */
final class LossConclusion {

    private static final double RELIABLE_SHARE = 0.9;
    private static final String RELIABLE = "agrees in at least 9 of 10 runs";

    private LossConclusion() {}

    /** The conclusion from the results of all algorithms and losses, for one number of nodes. */
    static String of(Collection<LossResult> results) {
        LossResult first = results.iterator().next();
        String opening = "With " + first.trial().live() + " nodes, ";
        long runs = first.agreed().trials();
        if (!isReliable(new Proportion(runs, runs))) {
            return opening + "a conclusion needs more seeds, such as --seeds 1..100.";
        }
        ListMultimap<String, String> lossesByWinner = LinkedListMultimap.create();
        List<String> withoutWinner = new ArrayList<>();
        Multimaps.index(results, result -> result.trial().lossText())
                .asMap()
                .forEach((loss, rivals) -> cheapest(rivals)
                        .ifPresentOrElse(winner -> lossesByWinner.put(winner, loss), () -> withoutWinner.add(loss)));
        if (lossesByWinner.isEmpty()) {
            return opening + "no election " + RELIABLE + " at " + String.join(" or ", withoutWinner) + " loss.";
        }
        String winners = lossesByWinner.keySet().stream()
                .map(winner -> winner + " at " + String.join(" and ", lossesByWinner.get(winner)) + " loss")
                .collect(Collectors.joining(", and "));
        return opening + "the cheapest election that " + RELIABLE + " is " + winners + "."
                + (withoutWinner.isEmpty()
                        ? ""
                        : " At " + String.join(" and ", withoutWinner) + " loss, none agrees that often.");
    }

    /** A few lucky runs are not enough: the interval must rule out that most elections fail. */
    private static boolean isReliable(Proportion agreed) {
        return agreed.share() >= RELIABLE_SHARE && agreed.low() > 0.5;
    }

    /** The reliable election with the fewest messages, and those whose intervals overlap with its interval. */
    private static Optional<String> cheapest(Collection<LossResult> rivals) {
        List<LossResult> reliable = rivals.stream()
                .filter(result -> isReliable(result.agreed()))
                .sorted(Comparator.comparingDouble(
                        result -> result.messages().estimate().mean()))
                .toList();
        return reliable.stream()
                .findFirst()
                .map(best -> reliable.stream()
                        .filter(other ->
                                other.messages().least() <= best.messages().most())
                        .map(LossResult::name)
                        .toList())
                .map(names -> String.join(" or ", names) + (names.size() > 1 ? " (too close to tell)" : ""));
    }
}
