package dsim.algorithms.election.study;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.algorithms.election.study.ClosedForms.ClosedForm;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The answer of {@code measure elections}: for each situation, the mean of every algorithm, and which one is cheapest with the same number of live nodes. */
final class ElectionAnswer {

    private final ImmutableSortedSet<Integer> sizes;
    private final boolean isExact;
    private final ImmutableList.Builder<Section> tables = ImmutableList.builder();
    private final SetMultimap<String, String> algorithmsByLiveNodes = LinkedHashMultimap.create();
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

    /** Adds the table of a situation. */
    void show(String situation, List<MeasuredCase> cases) {
        boolean isAllMeasured =
                cases.stream().allMatch(each -> sizes.stream().allMatch(live -> each.isMeasuredAt(each.nodes(live))));
        Table.Columns<MeasuredCase> table = Table.of(
                        "",
                        situation + ": mean messages, by the number of live nodes"
                                + (isAllMeasured ? "" : "; * not simulated"),
                        cases)
                .words("", "algorithm", MeasuredCase::algorithm)
                .words("", "closed form", each -> each.mean().formula());
        sizes.forEach(live -> table.numbers("", Numbers.grouped(live), each -> mean(each, each.nodes(live))));
        tables.add(table.build());
    }

    private static String mean(MeasuredCase each, int n) {
        double mean = each.mean().messages().applyAsDouble(n);

        return Numbers.grouped(mean, mean < 100 && mean != StrictMath.rint(mean) ? 1 : 0)
                + (each.isMeasuredAt(n) ? "" : "*");
    }

    /** Adds the table of a situation, and the cheapest algorithm in it. */
    void compare(String situation, List<MeasuredCase> cases) {
        show(situation, cases);
        cases.forEach(each ->
                algorithmsByLiveNodes.put(each.comparison().orElseThrow().live(), each.algorithm()));
        if (cases.size() > 1 && isExact) {
            String mean = cheapest(cases, MeasuredCase::mean);
            String worst = cheapest(cases, MeasuredCase::worst);
            conclusions.add("If " + Ascii.toLowerCase(situation) + ", the cheapest on average is " + mean
                    + (worst.equals(mean) ? ", also in the worst case." : "; in the worst case, " + worst + "."));
        }
    }

    /** Such as {@code ring}, or {@code Bully (4 live), then Chang–Roberts (8 to 64 live)}. */
    private String cheapest(List<MeasuredCase> cases, Function<MeasuredCase, ClosedForm> form) {
        List<String> parts = new ArrayList<>();
        int from = sizes.first();
        for (int n : sizes) {
            Integer next = sizes.higher(n);
            String winner = cheapest(cases, form, n);
            if (next == null && parts.isEmpty()) {
                return winner;
            } else if (next == null || !winner.equals(cheapest(cases, form, next))) {
                parts.add(winner + " (" + (from == n ? "" : Numbers.grouped(from) + " to ") + Numbers.grouped(n)
                        + "\u00a0live)");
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

    Answer build() {
        String live = algorithmsByLiveNodes.asMap().entrySet().stream()
                .map(each -> each.getKey() + " for " + String.join(" and ", each.getValue()))
                .collect(Collectors.joining(", "));
        ImmutableList.Builder<String> sentences = ImmutableList.builder();
        if (!live.isEmpty()) {
            sentences.add("Live nodes: " + live + ".");
        }
        return new Answer(sentences.addAll(conclusions).build(), tables.build());
    }
}
