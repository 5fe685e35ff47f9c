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

/** Counts the warnings of many runs. Warnings that differ only in their numbers count as one. */
public final class RunWarnings {

    private static final int SHOWN_MAX = 5;
    private static final CharMatcher DIGITS = CharMatcher.inRange('0', '9');

    private final Map<String, String> firstByKind = new LinkedHashMap<>();
    private final Multiset<String> counts = HashMultiset.create();
    private long runs;

    /** The most frequent warnings of some runs, each with the number of its runs. */
    public static ImmutableList<String> of(Stream<ImmutableList<String>> warningsOfRuns) {
        RunWarnings all = new RunWarnings();
        warningsOfRuns.forEachOrdered(all::add);
        return all.firstByKind.entrySet().stream()
                .sorted(Comparator.comparingInt(kind -> -all.counts.count(kind.getKey())))
                .limit(SHOWN_MAX)
                .map(kind -> "in " + Numbers.grouped(all.counts.count(kind.getKey())) + " of "
                        + Numbers.counted(all.runs, "run") + ", " + kind.getValue())
                .collect(ImmutableList.toImmutableList());
    }

    private RunWarnings() {}

    private void add(List<String> warnings) {
        runs++;
        warnings.forEach(warning -> firstByKind.putIfAbsent(DIGITS.removeFrom(warning), warning));
        warnings.stream().map(DIGITS::removeFrom).distinct().forEach(counts::add);
    }
}
