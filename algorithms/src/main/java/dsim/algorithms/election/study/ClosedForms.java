package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import java.util.function.IntToDoubleFunction;

/// The messages of one election, all types together.
///
/// @param algorithm its name in tables
/// @param variable what the number of messages depends on besides n
/// @param elections to count
public record ClosedForms(
        String algorithm, String variable, ClosedForm best, ClosedForm mean, ClosedForm worst, Elections elections) {

    /// A closed form.
    ///
    /// @param formula such as `n² − n`
    /// @param messages computes it for n nodes
    public record ClosedForm(String formula, IntToDoubleFunction messages) {}

    public interface Elections {
        /// The elections with some number of nodes.
        ///
        /// @param n at least 2
        /// @param starters the nodes that start an election, one at a time: 1 to n
        /// @param placements seeds of random orders on a ring
        ImmutableList<ElectionTrial> of(int n, ImmutableList<Integer> starters, ImmutableList<Seed> placements);
    }
}
