package dsim.scenarios.election;

import com.google.common.collect.ImmutableMultiset;
import java.util.Optional;

/**
 * The election of one run.
 *
 * @param leadersAtCrash how many nodes led when the count began at a crash; 0 if the count covers the whole run
 * @param live the electing nodes that had started, and were not crashed, when the count ended
 * @param counted the messages of the election, by type
 * @param others the other messages of the same period, by type
 * @param secondsToAgree the time until the first agreement, since the leader's crash or else since the start of the last node;
 *     empty if the nodes never agreed
 * @param objection why the nodes did not agree when the count ended; empty if they did
 */
record ElectionCount(
        int leadersAtCrash,

        int live,
        ImmutableMultiset<String> counted,
        ImmutableMultiset<String> others,
        Optional<Double> secondsToAgree,
        Optional<String> objection) {

    boolean hasLeaderCrashed() {
        return leadersAtCrash > 0;
    }

    int messages() {
        return counted.size();
    }
}
