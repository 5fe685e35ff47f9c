package dsim.algorithms.election.study;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.election.study.ClosedForms.ClosedForm;
import dsim.algorithms.election.study.ElectionTrial.Role;
import dsim.reports.stats.Interval;
import dsim.reports.stats.Summary;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The elections of an algorithm in one situation, and its closed forms there.
///
/// @param comparison empty for the situation of its own choice, and if the sizes count only live nodes
/// @param variable what the number of messages depends on besides n
/// @param sizes by rising number of nodes
record MeasuredCase(
        String algorithm,
        Optional<Comparison> comparison,
        String variable,
        ClosedForm best,
        ClosedForm mean,
        ClosedForm worst,
        ImmutableList<Size> sizes) {

    /// The smallest size that enters the fit of the growth. With fewer nodes, the lower-order terms bend the curve.
    static final int FITTED_FROM = 16;

    private static final double LEVEL = 0.95;

    /// With fewer nodes there are so few different counts that Student's t covers too rarely.
    private static final int ESTIMATED_FROM = 6;

    /// The elections with n nodes, which differ in the starter or the order on the ring only.
    ///
    /// @param isConstant whether all such elections cost the same by the closed forms
    record Size(int n, ImmutableList<CountedElection> rows, boolean isConstant) {

        double best() {
            return rows.stream().mapToDouble(CountedElection::total).min().orElseThrow();
        }

        double worst() {
            return rows.stream().mapToDouble(CountedElection::total).max().orElseThrow();
        }

        /// The mean number of messages; empty if the number is known for some starters only.
        OptionalDouble mean() {
            return summary().map(all -> OptionalDouble.of(all.mean())).orElse(OptionalDouble.empty());
        }

        private Optional<Summary> summary() {
            double[] totals = rows.stream()
                    .filter(row -> row.role() == Role.SAMPLE
                            || (row.role() != Role.EXTREME && (row.areAllStarters() || isConstant)))
                    .mapToDouble(CountedElection::total)
                    .toArray();
            return totals.length == 0 ? Optional.empty() : Optional.of(Summary.of(totals));
        }

        boolean isSample() {
            return rows.stream().anyMatch(row -> row.role() == Role.SAMPLE);
        }

        Optional<Interval> interval() {
            return summary()
                    .filter(all -> isSample() && n >= ESTIMATED_FROM && all.min() < all.max())
                    .map(all -> all.tInterval(LEVEL));
        }
    }

    /// An algorithm in the situation of its [ClosedForms], from all its elections.
    static MeasuredCase own(List<CountedElection> rows) {
        ClosedForms forms = rows.getFirst().algorithm();
        return new MeasuredCase(
                forms.algorithm(),
                Optional.empty(),
                forms.variable(),
                forms.best(),
                forms.mean(),
                forms.worst(),
                sizes(rows, row -> row.role() != Role.NONE, false));
    }

    /// An algorithm in a situation in which it is compared, from all its elections.
    static MeasuredCase of(Comparison comparison, List<CountedElection> rows) {
        return new MeasuredCase(
                rows.getFirst().algorithm().algorithm(),
                Optional.of(comparison),
                comparison.variable(),
                comparison.best(),
                comparison.mean(),
                comparison.worst(),
                sizes(
                        rows,
                        row -> comparison.trials().contains(row.trial().situation()),
                        comparison.best().equals(comparison.worst())));
    }

    private static ImmutableList<Size> sizes(
            List<CountedElection> rows, Predicate<CountedElection> isOfCase, boolean isConstant) {
        return rows.stream()
                .filter(isOfCase)
                .collect(Collectors.groupingBy(row -> row.trial().n(), TreeMap::new, ImmutableList.toImmutableList()))
                .entrySet()
                .stream()
                .map(size -> new Size(size.getKey(), size.getValue(), isConstant))
                .collect(ImmutableList.toImmutableList());
    }

    /// This case at some numbers of live nodes, with sizes and formulas that leave out the crashed nodes.
    MeasuredCase byLiveNodes(Collection<Integer> live) {
        return new MeasuredCase(
                algorithm,
                Optional.empty(),
                comparison.orElseThrow().variableByLiveNodes(),
                inLiveNodes(best),
                inLiveNodes(mean),
                inLiveNodes(worst),
                live.stream()
                        .flatMap(m -> withLive(m).map(size -> new Size(m, size.rows(), size.isConstant())).stream())
                        .collect(ImmutableList.toImmutableList()));
    }

    private ClosedForm inLiveNodes(ClosedForm form) {
        return new ClosedForm(
                comparison.orElseThrow().byLiveNodes(form), m -> form.messages().applyAsDouble(nodes(m)));
    }

    /// The first of the elections that needed the most messages with this number of live nodes.
    Optional<CountedElection> worstElection(int live) {
        return withLive(live)
                .flatMap(size -> size.rows().stream().max(Comparator.comparingDouble(CountedElection::total)));
    }

    /// The number of all nodes, n, at a number of live ones.
    int nodes(int live) {
        return live + comparison.map(Comparison::dead).orElse(0);
    }

    /// The most messages that a simulated election needed with this number of live nodes; empty if there was none.
    Optional<Double> measuredWorst(int live) {
        return withLive(live).map(Size::worst);
    }

    /// Like [#measuredWorst], but acknowledgements count too.
    Optional<Double> measuredWorstWithAcks(int live) {
        return withLive(live)
                .flatMap(size -> size.rows().stream()
                        .map(row -> row.total() + row.acks())
                        .max(Double::compare));
    }

    /// The formula of the worst case with acknowledgements; empty if the algorithm sends none.
    Optional<String> formulaWithAcks() {
        return comparison.map(Comparison::worstWithAcks).filter(formula -> !formula.isEmpty());
    }

    private Optional<Size> withLive(int live) {
        return sizes.stream().filter(size -> size.n() == nodes(live)).findFirst();
    }
}
