package dsim.algorithms.ring;

import dsim.algorithms.election.protocol.ProcessId;

/// One lap of a message round the ring. Laps of a starter are numbered: odd numbers collect the live nodes, the
/// following even number announces the result.
///
/// @param starter the node that sent the first message
/// @param number from 1; 0 before the first lap
public record Lap(ProcessId starter, long number) {

    /// The lap that announces the result of this one.
    Lap announcement() {
        return new Lap(starter, number + 1);
    }

    /// The next lap of the same starter that collects the live nodes.
    Lap nextElection() {
        return new Lap(starter, (number + 1) / 2 * 2 + 1);
    }

    /// This lap, or one of the same starter with a higher number.
    Lap notBefore(long other) {
        return new Lap(starter, Math.max(number, other));
    }
}
