package dsim.algorithms.election.study;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import dsim.algorithms.election.study.ClosedForms.ClosedForm;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The answer of {@code measure elections}: which algorithm needs the fewest messages with the same number of live nodes. Its tables
 * show the worst case, because one election measures it exactly, while a mean may need more elections than can be simulated.
 */
final class ElectionAnswer {

    private final ImmutableSortedSet<Integer> sizes;
    private final boolean isExact;
    private final ImmutableList.Builder<Section> tables = ImmutableList.builder();
    private final Table.Builder ranking = Table.titled(
            "worstByLiveNodes",
            "Messages in the worst case, at equal numbers of live nodes",
            Column.words("situation", "situation"),
            Column.words("algorithm", "algorithm"),
            Column.numbers("live", "live", ""),
            Column.numbers("messages", "messages", ""));
    private final Set<String> afterCrash = new LinkedHashSet<>();
    private final List<String> conclusions = new ArrayList<>();

    /**
     * Begins an answer.
     *
     * @param isExact whether all elections agree with the closed forms; otherwise nothing follows from those
     */
    ElectionAnswer(List<Integer> sizes, boolean isExact) {
        this.sizes = ImmutableSortedSet.copyOf(sizes);
        this.isExact = isExact;
    }

    /** Adds the table of the algorithms that are compared with no other. */
    void show(String situation, List<MeasuredCase> cases) {
        addTable(situation + ": messages in the worst case, with n nodes", "n", cases);
    }

    private void addTable(String title, String variable, List<MeasuredCase> cases) {
        Table.Columns<MeasuredCase> table = Table.of("", title, cases)
                .words("", "algorithm", MeasuredCase::algorithm)
                .words(
                        "",
                        "formula",
                        each -> each.comparison()
                                .map(Comparison::worstByLiveNodes)
                                .orElse(each.worst().formula()));
        for (int live : sizes) {
            table.numbers(
                    "",
                    (live == sizes.first() ? variable + "\u00a0=\u00a0" : "") + Numbers.grouped(live),
                    each -> each.measuredWorst(live).map(messages -> Value.of(messages, 0)));
        }
        tables.add(table.build());
    }

    /** Adds the table of a situation, and the cheapest algorithm in it. */
    void compare(String situation, List<MeasuredCase> cases) {
        addTable(situation + ": messages counted in the worst case, with m live nodes", "m", cases);
        for (MeasuredCase each : cases) {
            sizes.forEach(live -> each.measuredWorst(live)
                    .ifPresent(messages -> ranking.row(situation, each.algorithm(), live, Value.of(messages, 0))));
            if (each.comparison().orElseThrow().dead() > 0) {
                afterCrash.add(each.algorithm());
            }
        }
        if (cases.size() > 1 && isExact) {
            String mean = cheapest(cases, MeasuredCase::mean);
            String worst = cheapest(cases, MeasuredCase::worst);
            conclusions.add("If " + Ascii.toLowerCase(situation) + ", the cheapest election "
                    + (worst.equals(mean)
                            ? "is " + worst + ", both in the worst case and on average."
                            : "in the worst case is " + worst + ". On average, it is " + mean + "."));
        }
    }

    /** Names the cheapest algorithm: {@code ring}, or {@code Bully with 4 live nodes, then ring with 8 to 64 live nodes}. */
    private String cheapest(List<MeasuredCase> cases, Function<MeasuredCase, ClosedForm> form) {
        List<String> parts = new ArrayList<>();
        int from = sizes.first();
        for (int n : sizes) {
            Integer next = sizes.higher(n);
            String winner = cheapest(cases, form, n);
            if (next == null && parts.isEmpty()) {
                return winner;
            } else if (next == null || !winner.equals(cheapest(cases, form, next))) {
                parts.add(winner + " with " + (from == n ? "" : Numbers.grouped(from) + " to ") + Numbers.grouped(n)
                        + " live nodes");
                from = next == null ? n : next;
            }
        }
        return String.join(", then ", parts);
    }

    private static String cheapest(List<MeasuredCase> cases, Function<MeasuredCase, ClosedForm> form, int n) {
        ToDoubleFunction<MeasuredCase> cost =
                each -> form.apply(each).messages().applyAsDouble(each.nodes(n));
        double least = cases.stream().mapToDouble(cost).min().orElseThrow();
        return cases.stream()
                .filter(each -> cost.applyAsDouble(each) == least)
                .map(MeasuredCase::algorithm)
                .collect(Collectors.joining(" or "));
    }

    /** The numbers of the short tables, for the whole report and for JSON. */
    Table ranking() {
        return ranking.build();
    }

    Answer build() {
        ImmutableList.Builder<String> sentences =
                ImmutableList.<String>builder().addAll(conclusions);
        if (!afterCrash.isEmpty()) {
            sentences.add("For " + String.join(" and ", afterCrash) + ", messages to the crashed leader count too.");
        }
        return new Answer(sentences.build(), tables.build()).leadingWith(conclusions.size());
    }
}
