package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.study.ElectionTrial.Role;
import java.util.Optional;

/// An election and its cost.
///
/// @param comparisons the comparisons of the election's algorithm
/// @param areAllStarters whether each node was the starter once
/// @param acks the number of acknowledgements, which `measured` leaves out
record CountedElection(
        ClosedForms algorithm,
        ImmutableList<Comparison> comparisons,
        boolean areAllStarters,
        ElectionTrial trial,
        ElectionCost measured,
        double acks) {

    double largestDifference() {
        return trial.difference(measured).values().stream()
                .mapToDouble(StrictMath::abs)
                .max()
                .orElse(0);
    }

    double total() {
        return measured.total().all();
    }

    /// The number of crashed nodes; empty if the election belongs to no comparison.
    Optional<Integer> dead() {
        return comparisons.stream()
                .filter(each -> each.trials().contains(trial.situation()))
                .findFirst()
                .map(Comparison::dead);
    }

    Role role() {
        return trial.situation().role();
    }
}
