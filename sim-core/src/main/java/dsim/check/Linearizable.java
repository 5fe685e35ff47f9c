package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the {@linkplain Operation operations} of all clients are linearizable: each seems to take effect at one instant
 * between its begin and its end (M. Herlihy, J. Wing, ACM TOPLAS 12(3), 1990). The search is that of {@link HistorySearch}; the
 * keys of a map are searched one by one, since a history is linearizable if it is for each of them. A failure names a smallest
 * set of operations that contradict each other. If there is none, but a search exceeds its limit, the verdict does not hold and
 * was {@linkplain Verdict#evaluated evaluated} 0 times.
 */
public final class Linearizable implements Expectation {

    /** The shared data. */
    public enum Model {
        /** One value; keys are ignored. */
        REGISTER,
        /** One value for each key. */
        MAP;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private record Caller(Address node, long id) {}

    private final String name;
    private final Model model;
    private final ListMultimap<String, HistorySearch.Call> calls = LinkedListMultimap.create();
    private final Map<Caller, HistorySearch.Call> open = new HashMap<>();
    private long position;

    /** A check of all operations of a run. */
    public Linearizable(String name, Model model) {
        this.name = name;
        this.model = model;
    }

    @Override
    public void on(TraceEvent event) {
        if (!(event.subject() instanceof Operation operation) || event.kind() != TraceEvent.Kind.OBSERVATION) {
            return;
        }
        position++;
        Caller caller = new Caller(event.node(), operation.id());
        if (operation instanceof Operation.Done done) {
            HistorySearch.Call call = open.remove(caller);
            if (call != null) {
                call.end(position, event.timeNanos(), done.value());
            }
        } else {
            HistorySearch.Call call = new HistorySearch.Call(event.node(), operation, position, event.timeNanos());
            open.put(caller, call);
            calls.put(model == Model.MAP ? call.key() : "", call);
        }
    }

    /** Whether no operation has begun. */
    public boolean isEmpty() {
        return calls.isEmpty();
    }

    /** Whether a read was answered. Without one, every history is linearizable. */
    public boolean hasAnsweredRead() {
        return calls.values().stream().anyMatch(call -> call.isRead() && call.isFinished());
    }

    @Override
    public Verdict verdict(long endNanos) {
        if (isEmpty()) {
            return undecided(endNanos, "no operations of clients were recorded");
        }
        boolean isUndecided = false;
        for (String key : calls.keySet()) {
            ImmutableList<HistorySearch.Call> history = ImmutableList.copyOf(calls.get(key));
            HistorySearch.Result result = HistorySearch.of(history);
            isUndecided |= result == HistorySearch.Result.UNDECIDED;
            if (result == HistorySearch.Result.CONTRADICTORY) {
                ImmutableList<HistorySearch.Call> smallest = smallest(history);
                HistorySearch.Call last = smallest.get(smallest.size() - 1);
                return new Verdict(
                        name,
                        false,
                        calls.size(),
                        last.endNanos(),
                        last.node(),
                        "no order explains "
                                + smallest.stream()
                                        .map(HistorySearch.Call::toString)
                                        .collect(Collectors.joining(", ")),
                        Optional.empty(),
                        smallest.stream()
                                .map(HistorySearch.Call::node)
                                .distinct()
                                .collect(ImmutableList.toImmutableList()),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        smallest.stream().map(HistorySearch.Call::begin).collect(ImmutableList.toImmutableList()));
            }
        }
        if (isUndecided) {
            return undecided(endNanos, "undecided: too many operations overlap for the search");
        }
        long answered =
                calls.values().stream().filter(HistorySearch.Call::isFinished).count();
        return Verdict.of(
                name,
                true,
                new Judged(hasAnsweredRead() ? answered : 0, "operation"),
                endNanos,
                Numbers.grouped(answered) + " of " + Numbers.counted(calls.size(), "operation")
                        + (answered == 1 ? " was" : " were") + " answered"
                        + (hasAnsweredRead() ? "" : ", but no read"));
    }

    private Verdict undecided(long atNanos, String explanation) {
        return Verdict.of(name, false, new Judged(0, "operation"), atNanos, explanation);
    }

    /** Removes ever smaller parts of a contradictory history, as long as the rest is contradictory. */
    private static ImmutableList<HistorySearch.Call> smallest(ImmutableList<HistorySearch.Call> history) {
        ImmutableList<HistorySearch.Call> rest = prefix(history);
        for (int size = rest.size(); size > 0; size /= 2) {
            for (int from = 0; from < rest.size(); from += size) {
                ImmutableList<HistorySearch.Call> smaller = without(rest, from, Math.min(from + size, rest.size()));
                if (smaller.size() < rest.size() && HistorySearch.of(smaller) == HistorySearch.Result.CONTRADICTORY) {
                    rest = smaller;
                    from -= size;
                }
            }
        }
        return rest.stream()
                .sorted(Comparator.comparingLong(HistorySearch.Call::end))
                .collect(ImmutableList.toImmutableList());
    }

    /**
     * Removes the reads of a part, and then its writes whose value no remaining read returns. If the rest is contradictory, so
     * is the whole.
     */
    private static ImmutableList<HistorySearch.Call> without(
            ImmutableList<HistorySearch.Call> calls, int from, int to) {
        Set<HistorySearch.Call> part = new HashSet<>(calls.subList(from, to));
        Set<Optional<String>> read = calls.stream()
                .filter(call -> call.isRead() && !part.contains(call))
                .map(HistorySearch.Call::result)
                .collect(ImmutableSet.toImmutableSet());
        return calls.stream()
                .filter(call -> !part.contains(call) || !call.isRead() && read.contains(call.written()))
                .collect(ImmutableList.toImmutableList());
    }

    /** The calls up to the first end that makes the history contradictory. */
    private static ImmutableList<HistorySearch.Call> prefix(ImmutableList<HistorySearch.Call> history) {
        long[] ends =
                history.stream().mapToLong(HistorySearch.Call::end).sorted().toArray();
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

    private static ImmutableList<HistorySearch.Call> until(ImmutableList<HistorySearch.Call> history, long end) {
        return history.stream()
                .filter(call -> call.begin() <= end)
                .flatMap(call -> call.end() <= end ? Stream.of(call) : Stream.of(call.unfinished()))
                .collect(ImmutableList.toImmutableList());
    }
}
