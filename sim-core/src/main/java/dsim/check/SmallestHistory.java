package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/// Reduces a history that is not linearizable to the few calls that contradict each other.
final class SmallestHistory {

    private SmallestHistory() {}

    /// Removes ever smaller parts, as long as the rest is contradictory. Returns the rest in the order of the ends.
    static ImmutableList<Call> of(ImmutableList<Call> history) {
        ImmutableList<Call> rest = prefix(history);
        HistorySearch search = new HistorySearch();
        Function<List<Call>, HistorySearch.Result> test =
                Zones.of(rest) == HistorySearch.Result.CONTRADICTORY ? search::decideByZones : search::decide;
        ImmutableList<Call> before;
        do {
            before = rest;
            for (int size = rest.size(); size > 0; size /= 2) {
                rest = withoutParts(rest, size, search, test);
            }
        } while (!rest.equals(before));
        return ImmutableList.sortedCopyOf(Comparator.comparingLong(Call::end), rest);
    }

    private static ImmutableList<Call> withoutParts(
            ImmutableList<Call> calls,
            int size,
            HistorySearch search,
            Function<List<Call>, HistorySearch.Result> test) {
        ImmutableList<Call> rest = calls;
        int from = 0;
        while (from < rest.size() && search.hasBudget()) {
            ImmutableList<Call> smaller = without(rest, from, Math.min(from + size, rest.size()));
            if (!smaller.equals(rest) && test.apply(smaller) == HistorySearch.Result.CONTRADICTORY) {
                rest = smaller;
            } else {
                from += size;
            }
        }
        return rest;
    }

    /// Removes a part, except the writes that a remaining call may have seen. If the rest is contradictory, so is the
    /// whole. A failed write stays if it is the only write of a value that was seen, because it shows where the value
    /// came from. The call that was answered last always stays, because the history was linearizable until that answer.
    private static ImmutableList<Call> without(ImmutableList<Call> calls, int from, int to) {
        Set<Call> part = new HashSet<>(calls.subList(from, to));
        calls.stream()
                .filter(Call::isFinished)
                .max(Comparator.comparingLong(Call::end))
                .ifPresent(part::remove);
        List<Call> others = calls.stream().filter(call -> !part.contains(call)).toList();
        Predicate<Call> isNeeded = mayHaveBeenSeen(calls, others);
        return calls.stream()
                .filter(call -> !part.contains(call) || isNeeded.test(call))
                .map(call -> part.contains(call) ? call.withoutComparison() : call)
                .collect(ImmutableList.toImmutableList());
    }

    /// Selects the writes that the remaining calls may have seen, because no remaining write had certainly overwritten
    /// them. The last write of a value that was seen is always selected, since it shows where the value came from.
    private static Predicate<Call> mayHaveBeenSeen(List<Call> calls, List<Call> remaining) {
        TreeMap<Long, Long> overwrittenAt = new TreeMap<>();
        remaining.stream().filter(Call::hasWritten).forEach(write -> overwrittenAt.put(write.end(), write.begin()));
        Map<Optional<String>, Long> seenSince = new HashMap<>();
        List<Predicate<Call>> mismatches = new ArrayList<>();
        for (Call reader : Iterables.filter(remaining, Call::dependsOnValue)) {
            Map.Entry<Long, Long> write = overwrittenAt.floorEntry(reader.begin());
            long since = write == null ? 0 : write.getValue();
            if (reader.isMismatch()) {
                mismatches.add(call -> call.end() > since
                        && call.begin() < reader.end()
                        && !call.written().equals(reader.sought()));
            } else {
                seenSince.merge(reader.sought(), since, Math::min);
            }
        }
        Map<Optional<String>, Long> lastEnds = new HashMap<>();
        calls.stream()
                .filter(call -> call.mayWrite() && seenSince.containsKey(call.written()))
                .forEach(call -> lastEnds.merge(call.written(), call.end(), Math::max));
        lastEnds.forEach((value, end) -> seenSince.merge(value, end, Math::min));
        return call -> {
            Long since = seenSince.get(call.written());
            boolean mayBeSource = call.mayWrite() || (!call.isRead() && !lastEnds.containsKey(call.written()));
            return (mayBeSource && since != null && call.end() >= since)
                    || (call.mayWrite() && mismatches.stream().anyMatch(each -> each.test(call)));
        };
    }

    /// The calls up to the first end that makes the history contradictory.
    private static ImmutableList<Call> prefix(ImmutableList<Call> history) {
        long[] ends = history.stream().mapToLong(Call::end).sorted().toArray();
        HistorySearch search = new HistorySearch();
        IntPredicate isPlainlyWrong = i -> Zones.of(until(history, ends[i])) == HistorySearch.Result.CONTRADICTORY;
        IntPredicate isWrong = i -> search.decide(until(history, ends[i])) == HistorySearch.Result.CONTRADICTORY;
        int first = firstOf(isPlainlyWrong, ends.length - 1);
        if (first > 0 && isWrong.test(first - 1)) {
            first = firstOf(isWrong, first - 1);
        }
        return until(history, ends[first]);
    }

    /// Bisects for the first index that passes a test, and returns `last` if no earlier index does.
    private static int firstOf(IntPredicate test, int last) {
        int below = -1;
        int first = last;
        while (first - below > 1) {
            int middle = (below + first) >>> 1;
            if (test.test(middle)) {
                first = middle;
            } else {
                below = middle;
            }
        }
        return first;
    }

    private static ImmutableList<Call> until(ImmutableList<Call> history, long end) {
        return history.stream()
                .filter(call -> call.begin() <= end)
                .map(call -> call.end() <= end ? call : call.unfinished())
                .collect(ImmutableList.toImmutableList());
    }
}
