package dsim.algorithm.advice;

import java.util.Optional;

/// The configuration of an algorithm that runs with any number of nodes, but does its job only up to a limit.
public interface LimitedInSize {

    /// Warns of too many nodes before a run begins, without a full stop; empty within the limit.
    ///
    /// @param nodes the number of nodes in all groups that run the algorithm
    Optional<String> warningFor(int nodes);
}
