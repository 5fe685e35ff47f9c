package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.check.HistorySearch.Call;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reduces a history that is not linearizable to the few calls that contradict each other. */
final class SmallestHistory {

    private SmallestHistory() {}

    /** Removes ever smaller parts, as long as the rest is contradictory. Returns the rest in the order of the ends. */
    static ImmutableList<Call> of(ImmutableList<Call> history) {
        ImmutableList<Call> rest = prefix(history);
        ImmutableList<Call> before;
        do {
            before = rest;
            for (int size = rest.size(); size > 0; size /= 2) {
                rest = withoutParts(rest, size);
            }
        } while (!rest.equals(before));
        return ImmutableList.sortedCopyOf(Comparator.comparingLong(Call::end), rest);
    }

    private static ImmutableList<Call> withoutParts(ImmutableList<Call> calls, int size) {
        ImmutableList<Call> rest = calls;
        int from = 0;
        while (from < rest.size()) {
            ImmutableList<Call> smaller = without(rest, from, Math.min(from + size, rest.size()));
            if (!smaller.equals(rest) && HistorySearch.of(smaller) == HistorySearch.Result.CONTRADICTORY) {
                rest = smaller;
            } else {
                from += size;
            }
        }
        return rest;
    }

    /**
     * Removes a part, except the writes that a remaining call may have seen. If the rest is contradictory, so is the whole. A failed
     * write of a value that was seen stays too, because it shows where the value came from. The call that was answered last always
     * stays, because the history was linearizable until that answer.
     */
    private static ImmutableList<Call> without(ImmutableList<Call> calls, int from, int to) {
        Set<Call> part = new HashSet<>(calls.subList(from, to));
        calls.stream()
                .filter(Call::isFinished)
                .max(Comparator.comparingLong(Call::end))
                .ifPresent(part::remove);
        List<Call> others = calls.stream().filter(call -> !part.contains(call)).toList();
        Set<Optional<String>> seen = others.stream()
                .filter(call -> call.dependsOnValue() && !call.isMismatch())
                .map(Call::sought)
                .collect(ImmutableSet.toImmutableSet());
        List<Predicate<Call>> mismatches = others.stream()
                .filter(Call::isMismatch)
                .map(call -> mayExplain(call, others))
                .toList();
        Predicate<Call> isNeeded = call -> !call.isRead() && seen.contains(call.written())
                || mismatches.stream().anyMatch(each -> each.test(call));
        return calls.stream()
                .filter(call -> !part.contains(call) || isNeeded.test(call))
                .map(call -> part.contains(call) ? call.withoutComparison() : call)
                .collect(ImmutableList.toImmutableList());
    }

    /** Selects the writes that may have caused a mismatch: they store another value, which was not certainly overwritten before. */
    private static Predicate<Call> mayExplain(Call mismatch, List<Call> others) {
        long overwritten = others.stream()
                .filter(call -> call.mayWrite() && call.end() < mismatch.begin())
                .mapToLong(Call::begin)
                .max()
                .orElse(0);
        return call -> call.mayWrite()
                && call.end() > overwritten
                && call.begin() < mismatch.end()
                && !call.written().equals(mismatch.sought());
    }

    /** The calls up to the first end that makes the history contradictory. */
    private static ImmutableList<Call> prefix(ImmutableList<Call> history) {
        long[] ends = history.stream().mapToLong(Call::end).sorted().toArray();
        int consistent = -1;
        int contradictory = ends.length - 1;
        while (contradictory - consistent > 1) {
            int middle = (consistent + contradictory) >>> 1;
            if (HistorySearch.of(until(history, ends[middle])) == HistorySearch.Result.CONTRADICTORY) {
                contradictory = middle;
            } else {
                consistent = middle;
            }
        }
        return until(history, ends[contradictory]);
    }

    private static ImmutableList<Call> until(ImmutableList<Call> history, long end) {
        return history.stream()
                .filter(call -> call.begin() <= end)
                .flatMap(call -> call.end() <= end ? Stream.of(call) : Stream.of(call.unfinished()))
                .collect(ImmutableList.toImmutableList());
    }
}
