package dsim.scenarios.measure.election;

import dsim.check.Doubt;
import dsim.reports.stats.Summary;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/// The runs with one size and one loss. The statistics cover only the finished elections, because giving up is no cheap
/// election.
record CostRow(Trial.Setup setup, List<Trial> trials) {

    int size() {
        return setup.size();
    }

    /// The number of runs whose election was cut off. A run without the planned election is neither finished nor
    /// unfinished.
    long unfinished() {
        return trials.stream()
                .filter(trial -> trial.abort().isPresent() || (trial.count().isPresent() && !trial.isFinished()))
                .count();
    }

    long agreedRuns() {
        return trials.stream().filter(Trial::hasAgreed).count();
    }

    List<ElectionCount> finished() {
        return trials.stream()
                .filter(Trial::isFinished)
                .flatMap(trial -> trial.count().stream())
                .toList();
    }

    /// The node that has started every finished election alone.
    Optional<String> starter() {
        List<Optional<String>> starters =
                finished().stream().map(ElectionCount::starter).distinct().toList();
        return starters.size() == 1 ? starters.getFirst() : Optional.empty();
    }

    List<String> typesExcludedByName() {
        return finished().stream()
                .flatMap(count -> count.excludedByName().elementSet().stream())
                .distinct()
                .toList();
    }

    /// The first doubt about a run. The other runs alone would give a biased median.
    Optional<Doubt> doubt() {
        return trials.stream().flatMap(trial -> trial.doubt().stream()).findFirst();
    }

    /// The cost of the elections; empty if no election has finished, or if a cost is in doubt.
    Optional<Summary> messages() {
        return doubt().isEmpty() ? summary(ElectionCount::messages) : Optional.empty();
    }

    Optional<Double> median(ToDoubleFunction<ElectionCount> number) {
        return summary(number).map(Summary::median);
    }

    Optional<Double> seconds() {
        return median(count -> count.secondsToAgree().orElseThrow());
    }

    private Optional<Summary> summary(ToDoubleFunction<ElectionCount> number) {
        double[] values = finished().stream().mapToDouble(number).toArray();
        return values.length == 0 ? Optional.empty() : Optional.of(Summary.of(values));
    }

    /// The textbook's worst case of Bully.
    long bully() {
        return size() * (size() + 1L);
    }

    /// The textbook's worst case of the ring, in which all nodes start an election.
    long ring() {
        return size() * (2L * size() + 1);
    }
}
