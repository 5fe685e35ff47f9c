package dsim.scenarios.election;

import dsim.reports.stats.Summary;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The runs with one size and one loss. The statistics cover only the runs that have agreed, because giving up is no cheap election. */
record CostRow(Trial.Setup setup, List<Trial> trials) {

    int size() {
        return setup.size();
    }

    /** The number of runs whose count ended without agreement. An uncounted run may well have agreed. */
    long withoutAgreement() {
        return trials.stream()
                .filter(trial -> trial.count().isPresent())
                .filter(trial -> !trial.hasAgreed() || trial.objection().isPresent())
                .count();
    }

    List<ElectionCount> agreed() {
        return trials.stream()
                .filter(Trial::hasAgreed)
                .flatMap(trial -> trial.count().stream())
                .toList();
    }

    Optional<Summary> messages() {
        return summary(ElectionCount::messages);
    }

    Optional<Double> median(ToDoubleFunction<ElectionCount> number) {
        return summary(number).map(Summary::median);
    }

    Optional<Double> seconds() {
        return median(count -> count.secondsToAgree().orElseThrow());
    }

    private Optional<Summary> summary(ToDoubleFunction<ElectionCount> number) {
        double[] values = agreed().stream().mapToDouble(number).toArray();
        return values.length == 0 ? Optional.empty() : Optional.of(Summary.of(values));
    }

    /** The textbook's worst case of Bully. */
    long bully() {
        return size() * (size() + 1L);
    }

    /** The textbook's worst case of the ring, in which all nodes start an election. */
    long ring() {
        return size() * (2L * size() + 1);
    }
}
