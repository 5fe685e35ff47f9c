package dsim.scenarios.run.seeds;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dsim.document.Numbers;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Counts the warnings of many runs. Warnings that differ only in their numbers count as one.
public final class RunWarnings {

    private static final int SHOWN_MAX = 5;
    private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');

    private RunWarnings() {}

    /// The most frequent warnings of some runs, each with the number of its runs.
    public static ImmutableList<String> of(Stream<ImmutableList<String>> warningsOfRuns) {
        List<ImmutableList<String>> runs = warningsOfRuns.toList();
        Map<String, String> firstByKind = new LinkedHashMap<>();
        Multiset<String> counts = HashMultiset.create();
        for (List<String> warnings : runs) {
            warnings.forEach(warning -> firstByKind.putIfAbsent(DIGITS.removeFrom(warning), warning));
            warnings.stream().map(DIGITS::removeFrom).distinct().forEach(counts::add);
        }
        return firstByKind.entrySet().stream()
                .sorted(Comparator.comparingInt(kind -> -counts.count(kind.getKey())))
                .limit(SHOWN_MAX)
                .map(kind -> "in " + Numbers.grouped(counts.count(kind.getKey())) + " of "
                        + Numbers.counted(runs.size(), "run") + ", " + kind.getValue())
                .collect(ImmutableList.toImmutableList());
    }
}
