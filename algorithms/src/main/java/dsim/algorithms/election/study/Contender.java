package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;

/**
 * An algorithm with the settings in which the study under loss runs it.
 *
 * @param algorithm its name in tables
 * @param run its name in scenarios
 */
public record Contender(String algorithm, String run, Detection detection) {

    /** How a node finds out that another node does not answer. */
    public enum Detection {
        /** It cannot. So the crashed leader must already be out of the group when the election starts. */
        NONE,
        /** By timeouts during an election. */
        TIMEOUTS,
        /** Also by probes of the leader between elections. */
        PROBES
    }

    /** An algorithm with timeouts, without and with probes. */
    public static ImmutableList<Contender> withTimeouts(String algorithm, String run) {
        return ImmutableList.of(
                new Contender(algorithm, run, Detection.TIMEOUTS), new Contender(algorithm, run, Detection.PROBES));
    }

    boolean hasProbes() {
        return detection == Detection.PROBES;
    }

    String name() {
        return algorithm + (hasProbes() ? "+probes" : "");
    }
}
