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

        Call(Address node, Operation operation, long begin, long beginNanos) {
            this.node = node;
            this.operation = operation;
            this.begin = begin;
            this.beginNanos = beginNanos;
        }

        void end(long position, long nanos, Optional<String> value) {
            end = position;
            endNanos = nanos;
            result = value;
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

        Optional<String> result() {
            return result;
        }

        String key() {
            if (operation instanceof Operation.Read read) {
                return read.key();
            } else if (operation instanceof Operation.Write write) {
                return write.key();
            }
            return ((Operation.Remove) operation).key();
        }

        /** The value after a write or removal. */
        Optional<String> written() {
            return operation instanceof Operation.Write write ? Optional.of(write.value()) : Optional.empty();
        }

        private boolean explains(Optional<String> value) {
            return !isRead() || result.equals(value);
        }

        @Override
        public String toString() {
            String key = key().isEmpty() ? "" : " " + key();
            String what = isRead()
                    ? "read" + key + " -> " + result.orElse("nothing")
                    : operation instanceof Operation.Write write
                            ? "write" + key + " = " + write.value()
                            : "remove" + key;
            return node.host() + " " + what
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

    /** Leaves out unfinished calls that no read has seen: they can be ordered last, and each would double the search. */
    static Result of(ImmutableList<Call> calls) {
        Set<Optional<String>> seen = calls.stream()
                .filter(call -> call.isRead() && call.isFinished())
                .map(Call::result)
                .collect(ImmutableSet.toImmutableSet());
        return search(calls.stream()
                .filter(call -> call.isFinished() || !call.isRead() && seen.contains(call.written()))
                .collect(ImmutableList.toImmutableList()));
    }

    private static Result search(ImmutableList<Call> calls) {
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
                if (call.explains(value)) {
                    Optional<String> after = call.isRead() ? value : call.written();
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
