package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Searches an order of operations on one value that explains all results: J. Wing, C. Gong, <i>Testing and Verifying Concurrent
 * Objects</i>, J. Parallel and Distributed Computing 17, 1993, with the cache of configurations of G. Lowe, <i>Testing for
 * Linearizability</i>, Concurrency and Computation 29(4), 2017.
 */
final class HistorySearch {

    /** The most configurations that a search visits. */
    private static final int CONFIGURATIONS_MAX = 1_000_000;

    /** The result of a search. */
    enum Result {
        EXPLAINED,
        CONTRADICTORY,
        UNDECIDED
    }

    /** An operation from its begin to its end. An unfinished one ends last, with any result. */
    static final class Call {

        private final Address node;
        private final Operation operation;
        private final long begin;
        private final long beginNanos;
        private long end = Long.MAX_VALUE;
        private long endNanos = Long.MAX_VALUE;
        private Optional<String> result = Optional.empty();
        private boolean hasFailed;

        /** Whether this is a compare-and-set whose comparison has to be explained. */
        private boolean compares;

        Call(Address node, Operation operation, long begin, long beginNanos) {
            this.node = node;
            this.operation = operation;
            this.begin = begin;
            this.beginNanos = beginNanos;
            this.compares = operation instanceof Operation.CompareAndSet;
        }

        void end(long position, long nanos, Optional<String> value) {
            end = position;
            endNanos = nanos;
            result = value;
        }

        void fail(long position, long nanos) {
            end(position, nanos, Optional.empty());
            hasFailed = true;
        }

        /** Returns a compare-and-set with the same effect, but without its comparison. An order that explains the original explains the copy. */
        Call withoutComparison() {
            if (!compares || hasFailed) {
                return this;
            }
            Call copy = unfinished();
            copy.end(end, endNanos, result);
            copy.compares = false;
            return copy;
        }

        Call unfinished() {
            return new Call(node, operation, begin, beginNanos);
        }

        Address node() {
            return node;
        }

        long begin() {
            return begin;
        }

        long end() {
            return end;
        }

        long endNanos() {
            return endNanos;
        }

        boolean isFinished() {
            return end != Long.MAX_VALUE;
        }

        boolean isRead() {
            return operation instanceof Operation.Read;
        }

        /** Whether this is a compare-and-set that was answered with false. */
        private boolean isDenied() {
            return operation instanceof Operation.CompareAndSet
                    && result.filter("false"::equalsIgnoreCase).isPresent();
        }

        /** Whether an order has to explain why this compare-and-set did not find the expected value. */
        boolean isMismatch() {
            return compares && isDenied();
        }

        boolean mayWrite() {
            return !isRead() && !isDenied() && !hasFailed;
        }

        /** Whether the answer says something about the stored value. */
        boolean hasObserved() {
            return isFinished() && !hasFailed && (isRead() || compares);
        }

        /** Whether this call can end with a result. A compare-and-set needs true or false. */
        boolean accepts(Optional<String> answer) {
            return !compares
                    || answer.filter(word -> word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false"))
                            .isPresent();
        }

        /** Whether the place of this call in an order depends on the value {@link #sought}. */
        boolean dependsOnValue() {
            return hasObserved() || compares && !hasFailed;
        }

        /** The value that a read has returned, or that a compare-and-set expects. */
        Optional<String> sought() {
            return operation instanceof Operation.CompareAndSet cas ? cas.expected() : result;
        }

        Optional<String> result() {
            return result;
        }

        String key() {
            if (operation instanceof Operation.Read read) {
                return read.key();
            } else if (operation instanceof Operation.Write write) {
                return write.key();
            } else if (operation instanceof Operation.CompareAndSet cas) {
                return cas.key();
            }
            return ((Operation.Remove) operation).key();
        }

        /** The value that this call tries to store. */
        Optional<String> written() {
            if (operation instanceof Operation.CompareAndSet cas) {
                return cas.value();
            }
            return operation instanceof Operation.Write write ? Optional.of(write.value()) : Optional.empty();
        }

        private boolean explains(Optional<String> value) {
            return !dependsOnValue() || sought().equals(value) != isMismatch();
        }

        private String words() {
            String key = key().isEmpty() ? "" : " " + key();
            if (operation instanceof Operation.CompareAndSet cas) {
                return "cas" + key + " from " + cas.expected().orElse("nothing") + " to "
                        + cas.value().orElse("nothing")
                        + result.map(answer -> " -> " + answer).orElse("");
            } else if (operation instanceof Operation.Write write) {
                return "write" + key + " = " + write.value();
            }
            return isRead() ? "read" + key + " -> " + result.orElse("nothing") : "remove" + key;
        }

        @Override
        public String toString() {
            return node.host() + " " + words() + (hasFailed ? " -> failed" : "")
                    + (end == Long.MAX_VALUE
                            ? String.format(Locale.ROOT, " (from %.3f s)", beginNanos / 1e9)
                            : String.format(Locale.ROOT, " (%.3f to %.3f s)", beginNanos / 1e9, endNanos / 1e9));
        }
    }

    /** The start or end of a call in the list of unordered events. */
    private static final class Entry {

        private final int call;
        private final boolean isEnd;
        private Entry previous = this;
        private Entry next = this;

        Entry(int call, boolean isEnd) {
            this.call = call;
            this.isEnd = isEnd;
        }

        void remove() {
            previous.next = next;
            next.previous = previous;
        }

        void restore() {
            previous.next = this;
            next.previous = this;
        }
    }

    private record Configuration(BitSet ordered, Optional<String> value) {}

    private record Choice(Entry begin, Optional<String> before) {}

    private HistorySearch() {}

    /**
     * Searches a history whose calls are in the order of their begins. Each unfinished write would double the search, so those that
     * no other call can have noticed are left out.
     */
    static Result of(ImmutableList<Call> calls) {
        Set<Optional<String>> sought =
                calls.stream().filter(Call::dependsOnValue).map(Call::sought).collect(ImmutableSet.toImmutableSet());
        boolean hasMismatch = calls.stream().anyMatch(Call::isMismatch);
        ImmutableList<Call> relevant = calls.stream()
                .filter(call -> call.hasObserved()
                        || call.mayWrite() && (call.isFinished() || hasMismatch || sought.contains(call.written())))
                .collect(ImmutableList.toImmutableList());
        return search(relevant, predecessors(relevant, sought));
    }

    /**
     * For each call, the index of a call that has to be ordered before it, or -1. Unfinished writes of values that nobody seeks can
     * only explain a mismatch. One is as good as another for that, so they are tried in the order of their begins.
     */
    private static int[] predecessors(ImmutableList<Call> calls, Set<Optional<String>> sought) {
        int[] predecessors = new int[calls.size()];
        int latest = -1;
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            boolean isInterchangeable =
                    !call.isFinished() && !call.dependsOnValue() && !sought.contains(call.written());
            predecessors[i] = isInterchangeable ? latest : -1;
            latest = isInterchangeable ? i : latest;
        }
        return predecessors;
    }

    private static Result search(ImmutableList<Call> calls, int[] predecessors) {
        Entry head = new Entry(-1, false);
        Entry[] ends = new Entry[calls.size()];
        link(head, calls, ends);
        BitSet ordered = new BitSet(calls.size());
        Optional<String> value = Optional.empty();
        Set<Configuration> visited = new HashSet<>();
        Deque<Choice> choices = new ArrayDeque<>();
        Entry entry = head.next;
        while (head.next != head) {
            if (!entry.isEnd) {
                Call call = calls.get(entry.call);
                int predecessor = predecessors[entry.call];
                if (call.explains(value) && (predecessor < 0 || ordered.get(predecessor))) {
                    Optional<String> after = call.mayWrite() ? call.written() : value;
                    ordered.set(entry.call);
                    if (visited.add(new Configuration((BitSet) ordered.clone(), after))) {
                        if (visited.size() > CONFIGURATIONS_MAX) {
                            return Result.UNDECIDED;
                        }
                        choices.push(new Choice(entry, value));
                        value = after;
                        entry.remove();
                        ends[entry.call].remove();
                        entry = head.next;
                        continue;
                    }
                    ordered.clear(entry.call);
                }
                entry = entry.next;
            } else if (!calls.get(entry.call).isFinished()) { // the remaining calls need not take effect
                return Result.EXPLAINED;
            } else if (choices.isEmpty()) {
                return Result.CONTRADICTORY;
            } else { // this call ended, and nothing before its end explains it
                Choice choice = choices.pop();
                value = choice.before();
                ordered.clear(choice.begin().call);
                ends[choice.begin().call].restore();
                choice.begin().restore();
                entry = choice.begin().next;
            }
        }
        return Result.EXPLAINED;
    }

    /** Links begins and ends in the order of time. */
    private static void link(Entry head, ImmutableList<Call> calls, Entry[] ends) {
        record Timed(long position, Entry entry) {}
        List<Timed> entries = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            ends[i] = new Entry(i, true);
            entries.add(new Timed(calls.get(i).begin(), new Entry(i, false)));
            entries.add(new Timed(calls.get(i).end(), ends[i]));
        }
        entries.sort(Comparator.comparingLong(Timed::position));
        for (Timed each : entries) {
            each.entry().previous = head.previous;
            each.entry().next = head;
            each.entry().restore();
        }
    }
}
