package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import java.util.function.IntUnaryOperator;

/// An algorithm with the settings in which the study under loss runs it.
///
/// @param algorithm its name in tables
/// @param run its name in scenarios
/// @param answersInTurn for a number of live nodes, how many answers may be awaited one after the other while a node
///     waits for the leader
public record Contender(String algorithm, String run, Detection detection, IntUnaryOperator answersInTurn) {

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
    public static ImmutableList<Contender> withTimeouts(String algorithm, String run, IntUnaryOperator answersInTurn) {
        return ImmutableList.of(
                new Contender(algorithm, run, Detection.TIMEOUTS, answersInTurn),
                new Contender(algorithm, run, Detection.PROBES, answersInTurn));
    }

    /// An algorithm that never gives up waiting.
    public static Contender withoutTimeouts(String algorithm, String run) {
        return new Contender(algorithm, run, Detection.NONE, _ -> 0);
    }

    boolean hasProbes() {
        return detection == Detection.PROBES;
    }

    String name() {
        return algorithm + (hasProbes() ? "+probes" : "");
    }
}
