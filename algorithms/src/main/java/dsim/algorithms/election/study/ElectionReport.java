package dsim.algorithms.election.study;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import dsim.algorithms.election.ElectionCost;
import dsim.algorithms.election.study.ClosedForms.ClosedForm;
import dsim.algorithms.election.study.ElectionTrial.Role;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.reports.stats.Growth;
import dsim.reports.stats.Interval;
import dsim.reports.stats.Summary;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The messages that elections cost, measured and by the closed forms.
 *
 * @param rows one for each election
 */
record ElectionReport(ImmutableList<Row> rows) {

    private static final double LEVEL = 0.95;

    /** With fewer nodes there are so few different counts that Student's t covers too rarely. */
    private static final int ESTIMATED_FROM = 6;

    /** With fewer nodes the lower-order terms bend the curve. */
    static final int FITTED_FROM = 16;

    /**
     * An election and its cost.
     *
     * @param areAllStarters whether each node was the starter once
     */
    record Row(ClosedForms algorithm, boolean areAllStarters, ElectionTrial trial, ElectionCost measured) {

        private double largestDifference() {
            return trial.difference(measured).values().stream()
                    .mapToDouble(StrictMath::abs)
                    .max()
                    .orElse(0);
        }

        private double total() {
            return measured.total().all();
        }

        private Role role() {
            return trial.situation().role();
        }
    }

    /** The elections of an algorithm with n nodes that differ in the starter or the order on the ring only. */
    private record Group(ClosedForms algorithm, int n, ImmutableList<Row> rows) {

        private double best() {
            return rows.stream().mapToDouble(Row::total).min().orElseThrow();
        }

        private double worst() {
            return rows.stream().mapToDouble(Row::total).max().orElseThrow();
        }

        /** Empty if it is known for some starters only. */
        private Optional<Summary> mean() {
            double[] totals = rows.stream()
                    .filter(row -> row.role() == Role.SAMPLE || row.role() == Role.POPULATION && row.areAllStarters())
                    .mapToDouble(Row::total)
                    .toArray();
            return totals.length == 0 ? Optional.empty() : Optional.of(Summary.of(totals));
        }

        /** Without a measured mean, that of the closed form. */
        private double usual() {
            return mean().map(Summary::mean)
                    .orElseGet(() -> algorithm.mean().messages().applyAsDouble(n));
        }

        /** Half the width of the mean's interval, or why there is none. */
        private Object uncertainty() {
            boolean isSample = rows.stream().anyMatch(row -> row.role() == Role.SAMPLE);
            return interval()
                    .<Object>map(interval -> Value.of(interval.halfWidth(), 1))
                    .orElse(isSample || mean().isEmpty() ? "unknown" : "exact");
        }

        private Optional<Interval> interval() {
            return mean().filter(summary -> n >= ESTIMATED_FROM && summary.min() < summary.max())
                    .filter(summary -> rows.stream().anyMatch(row -> row.role() == Role.SAMPLE))
                    .map(summary -> summary.tInterval(LEVEL));
        }
    }

    private ImmutableList<ClosedForms> algorithms() {
        return rows.stream().map(Row::algorithm).distinct().collect(toImmutableList());
    }

    private ImmutableList<Group> groups(ClosedForms algorithm) {
        return rows.stream()
                .filter(row -> row.algorithm().equals(algorithm) && row.role() != Role.NONE)
                .collect(ImmutableListMultimap.toImmutableListMultimap(
                        row -> row.trial().n(), row -> row))
                .asMap()
                .entrySet()
                .stream()
                .map(size -> new Group(algorithm, size.getKey(), ImmutableList.copyOf(size.getValue())))
                .sorted(Comparator.comparingInt(Group::n))
                .collect(toImmutableList());
    }

    private ImmutableList<Row> wrong() {
        return rows.stream().filter(row -> row.largestDifference() > 0).collect(toImmutableList());
    }

    // ---- the answer

    private Answer answer() {
        ImmutableListMultimap<Integer, Group> bySize = algorithms().stream()
                .flatMap(algorithm -> groups(algorithm).stream())
                .sorted(Comparator.comparingInt(Group::n))
                .collect(ImmutableListMultimap.toImmutableListMultimap(Group::n, group -> group));
        Table.Columns<Integer> table = Table.of(
                        "", "Messages of one election: mean (best to worst case)", bySize.keySet())
                .numbers("", "nodes", n -> n);
        for (ClosedForms algorithm : algorithms()) {
            table.numbers(
                    "",
                    algorithm.algorithm(),
                    n -> bySize.get(n).stream()
                            .filter(group -> group.algorithm().equals(algorithm))
                            .findFirst()
                            .map(ElectionReport::range));
        }
        String worst = algorithms().stream()
                .map(each -> each.worst().formula().replace(' ', '\u00a0') + " (" + each.algorithm() + ")")
                .collect(Collectors.joining(", ", "For n nodes, the worst case costs ", "."));
        return Answer.of(
                        cheapest(bySize, "On average", Group::usual),
                        cheapest(bySize, "In the best case", Group::best),
                        cheapest(bySize, "In the worst case", Group::worst),
                        worst)
                .showing(table.build());
    }

    private static String range(Group group) {
        return Numbers.grouped(group.usual(), 0)
                + (group.best() == group.worst()
                        ? ""
                        : " (" + Numbers.grouped(group.best(), 0) + " to " + Numbers.grouped(group.worst(), 0) + ")");
    }

    /** Which algorithm is cheapest at which numbers of nodes. */
    private String cheapest(ImmutableListMultimap<Integer, Group> bySize, String when, ToDoubleFunction<Group> cost) {
        if (algorithms().size() < 2) {
            return "";
        }
        ImmutableListMultimap<String, Integer> sizes = Multimaps.index(
                bySize.keySet(),
                n -> Collections.min(bySize.get(n), Comparator.comparingDouble(cost))
                        .algorithm()
                        .algorithm());
        return sizes.asMap().entrySet().stream()
                .map(winner -> winner.getKey() + " is cheapest "
                        + (winner.getValue().size() == sizes.size() && sizes.size() > 1
                                ? "at every size"
                                : "with " + Joiner.on(", ").join(winner.getValue()) + " nodes"))
                .collect(Collectors.joining("; ", when + ", ", "."));
    }

    // ---- sections

    private Table messages() {
        return Table.of(
                        "messages",
                        "Messages of one election, measured and by the closed forms (theory)",
                        algorithms().stream()
                                .flatMap(algorithm -> groups(algorithm).stream())
                                .toList())
                .leading(2)
                .words("algorithm", "algorithm", group -> group.algorithm().algorithm())
                .numbers("n", "n", Group::n)
                .numbers("best", "best", group -> Value.of(group.best(), 0))
                .numbers(
                        "bestTheory",
                        "theory",
                        group -> theory(group.algorithm().best(), group, 0))
                .numbers("mean", "mean", group -> group.mean().map(mean -> Value.of(mean.mean(), 1)))
                .numbers(
                        "meanHalfWidth",
                        "",
                        group -> group.interval().map(interval -> Value.of(interval.halfWidth(), 1)))
                .numbers("", "± 95 %", Group::uncertainty)
                .numbers(
                        "meanTheory",
                        "theory",
                        group -> theory(group.algorithm().mean(), group, 1))
                .numbers("worst", "worst", group -> Value.of(group.worst(), 0))
                .numbers(
                        "worstTheory",
                        "theory",
                        group -> theory(group.algorithm().worst(), group, 0))
                .build();
    }

    private static Value theory(ClosedForm form, Group group, int decimals) {
        return Value.of(form.messages().applyAsDouble(group.n()), decimals);
    }

    private Table closedForms() {
        boolean hasGrowth = algorithms().stream().noneMatch(each -> growth(each).equals(Value.NONE));
        return Table.of(
                        "closedForms",
                        hasGrowth
                                ? "Closed forms, and the measured growth of the worst case: n to the power of"
                                : "Closed forms",
                        algorithms())
                .words("algorithm", "algorithm", ClosedForms::algorithm)
                .words("best", "best", algorithm -> algorithm.best().formula())
                .words("mean", "mean", algorithm -> algorithm.mean().formula())
                .words("worst", "worst", algorithm -> algorithm.worst().formula())
                .numbers("growth", hasGrowth ? "power" : "", this::growth)
                .with(Column.below("variable", "depends on"), ClosedForms::variable)
                .build();
    }

    private Value growth(ClosedForms algorithm) {
        ImmutableList<Group> large = groups(algorithm).stream()
                .filter(group -> group.n() >= FITTED_FROM)
                .collect(toImmutableList());
        return large.size() < 3
                ? Value.NONE
                : Value.of(Growth.exponent(numbers(large, Group::n), numbers(large, Group::worst)), 2);
    }

    private static double[] numbers(ImmutableList<Group> groups, ToDoubleFunction<Group> number) {
        return groups.stream().mapToDouble(number).toArray();
    }

    private Table situations() {
        return Table.of(
                        "situations",
                        "All situations, and the largest difference from theory of any message type",
                        rows.stream()
                                .collect(ImmutableListMultimap.toImmutableListMultimap(
                                        row -> Map.entry(
                                                row.algorithm().algorithm(),
                                                row.trial().situation()),
                                        Row::largestDifference))
                                .asMap()
                                .entrySet())
                .words("algorithm", "algorithm", each -> each.getKey().getKey())
                .words(
                        "situation",
                        "situation",
                        each -> each.getKey().getValue().title())
                .words(
                        "formula",
                        "closed form of the total",
                        each -> each.getKey().getValue().formula())
                .numbers("elections", "elections", each -> each.getValue().size())
                .numbers("difference", "difference", each -> Value.of(Collections.max(each.getValue()), 0))
                .build();
    }

    private Chart chart(
            String key, String title, Function<ClosedForms, ClosedForm> form, ToDoubleFunction<Group> measured) {
        Chart.Builder chart = Chart.titled(key, title, Axis.log("nodes n"), Axis.log("messages"));
        for (ClosedForms algorithm : algorithms()) {
            ImmutableList<Group> groups = groups(algorithm);
            chart.with(Series.line(
                    algorithm.algorithm() + ": " + form.apply(algorithm).formula(),
                    numbers(groups, Group::n),
                    numbers(groups, group -> form.apply(algorithm).messages().applyAsDouble(group.n()))));
            chart.with(Series.points(
                    algorithm.algorithm() + ", measured", numbers(groups, Group::n), numbers(groups, measured)));
        }
        return chart.caption("Lines are the closed forms, marks are measured.").build();
    }

    private Table elections() {
        return Table.of("elections", "Elections", rows)
                .words("algorithm", "algorithm", row -> row.algorithm().algorithm())
                .words("situation", "situation", row -> row.trial().situation().title())
                .numbers("n", "n", row -> row.trial().n())
                .words("starter", "starter", row -> row.trial().starter())
                .numbers("measured", "", row -> counts(row.measured().parts()))
                .numbers("theory", "theory", row -> counts(row.trial().theory().parts()))
                .numbers("difference", "difference", row -> counts(row.trial().difference(row.measured())))
                .build();
    }

    private static Value counts(ImmutableMap<String, Double> counts) {
        return new Value.Total(
                Optional.empty(),
                ImmutableMap.copyOf(Maps.transformValues(counts, count -> new Value.Quantity(count, 0, ""))));
    }

    Document document() {
        ImmutableList<Row> wrong = wrong();
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.add(
                chart("worst", "Messages of one election, worst case", ClosedForms::worst, Group::worst),
                chart(
                        "mean",
                        "Messages of one election, mean",
                        ClosedForms::mean,
                        group -> group.mean().map(Summary::mean).orElse(Double.NaN)));
        sections.add(answer(), messages(), closedForms(), situations(), DeprecatedFields.of(rows));
        if (!wrong.isEmpty()) {
            sections.add(new Paragraphs(
                    "wrong",
                    "Elections that differ from theory",
                    wrong.stream()
                            .map(row -> row.algorithm().algorithm() + ", "
                                    + row.trial().situation().title() + ", n = "
                                    + row.trial().n() + ", starter "
                                    + row.trial().starter() + ": measured − theory "
                                    + row.trial().difference(row.measured()))
                            .collect(toImmutableList())));
        }
        sections.add(Facts.of("", "", new Fact("exact", "", wrong.isEmpty())));
        sections.add(new Paragraphs(
                "notes",
                "Notes",
                ImmutableList.of(
                        "Messages are counted when they are sent, those to crashed nodes included: ELECTION, OK and"
                                + " COORDINATOR. No message is lost, latency is constant, nodes do not probe.",
                        "A measured mean needs an election by each starter: –, where only some were tried.")));
        return new Document(
                "Messages of leader elections",
                wrong.isEmpty() ? Status.PASS : Status.FAIL,
                wrong.isEmpty()
                        ? "all " + Numbers.grouped(rows.size())
                                + " elections cost exactly what the closed forms say, for each message type"
                        : wrong.size() + " of " + Numbers.grouped(rows.size())
                                + " elections differ from the closed forms",
                sections.build(),
                Optional.of(elections()),
                ImmutableList.of());
    }
}
