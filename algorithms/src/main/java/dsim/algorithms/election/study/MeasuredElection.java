package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;

/// A leader election whose message counts are known in closed form. It takes part in `measure elections` if its
/// [dsim.algorithm.AlgorithmProvider] implements this interface.
public interface MeasuredElection {

    ClosedForms closedForms();

    /// The situations in which it is compared with other algorithms. Without any, it has a table of its own.
    default ImmutableList<Comparison> comparisons() {
        return ImmutableList.of();
    }

    /// The settings in which it takes part in the study under loss.
    default ImmutableList<Contender> underLoss() {
        return ImmutableList.of();
    }
}
