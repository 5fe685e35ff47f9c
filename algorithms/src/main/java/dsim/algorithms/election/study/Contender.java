package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.util.function.BiFunction;

/// An algorithm with the settings in which the study under loss runs it.
///
/// @param algorithm its name in tables
/// @param run its name in scenarios
/// @param automaticWait the value of `coordinator-within: auto`, given `answer-within` and the number of all nodes
public record Contender(
        String algorithm, String run, Detection detection, BiFunction<Duration, Integer, Duration> automaticWait) {

    /// How a node finds out that another node does not answer.
    public enum Detection {
        /// It cannot. So the crashed leader must already be out of the group when the election starts.
        NONE,
        /// By timeouts during an election.
        TIMEOUTS,
        /// Also by probes of the leader between elections.
        PROBES
    }

    /// An algorithm with timeouts, without and with probes.
    public static ImmutableList<Contender> withTimeouts(
            String algorithm, String run, BiFunction<Duration, Integer, Duration> automaticWait) {
        return ImmutableList.of(
                new Contender(algorithm, run, Detection.TIMEOUTS, automaticWait),
                new Contender(algorithm, run, Detection.PROBES, automaticWait));
    }

    /// An algorithm that never gives up waiting.
    public static Contender withoutTimeouts(String algorithm, String run) {
        return new Contender(algorithm, run, Detection.NONE, (_, _) -> Duration.ZERO);
    }

    boolean hasProbes() {
        return detection == Detection.PROBES;
    }

    String name() {
        return algorithm + (hasProbes() ? "+probes" : "");
    }
}
