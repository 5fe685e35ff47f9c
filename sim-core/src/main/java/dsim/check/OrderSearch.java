package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.check.HistorySearch.Result;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Searches depth first for an order of calls that explains all results: J. Wing, C. Gong, _Testing and Verifying
/// Concurrent Objects_, J. Parallel and Distributed Computing 17, 1993, with the cache of G. Lowe, _Testing for
/// Linearizability_, Concurrency and Computation 29(4), 2017.
///
/// Three rules skip orders that are no better than others:
///
/// - A call that only reads takes effect as soon as the value explains it.
/// - Among calls with the same effect, the call that ends first takes effect first.
/// - A write waits until it ends, or until another call wants its value. If another write has taken effect meanwhile,
///   the waiting write may have been hidden directly before it, so it need not change the value any more.
final class OrderSearch {

    /// How often a write without an answer may take effect.
    enum Unanswered {
        AT_MOST_ONCE,
        /// This allows too many orders, but needs far fewer states. If even this search fails, the history is wrong.
        REPEATABLE
    }

    /// Values are numbered from 0. These two numbers stand for no particular value, and for all values that no call
    /// asks for.
    private static final int ANY = -1;

    private static final int UNSOUGHT = -2;

    /// The cost of a state apart from its lists.
    private static final int COST_OF_STATE = 50;

    private record Effect(int sought, int written) {}

    /// A call with its position among the answered calls, or among the unanswered calls.
    private record Step(int index, Call call, Effect effect) {

        boolean isPlainWrite() {
            return effect.sought == ANY;
        }

        boolean fits(int value) {
            return isPlainWrite() || (effect.sought == value) != call.isMismatch();
        }
    }

    /// How far an order has explained the answered calls.
    ///
    /// @param begun how many of them have begun
    /// @param waiting the calls that have begun but have not taken effect, in the order of their ends
    /// @param hidden the waiting writes with a lower index may have been hidden by another write
    private record Progress(int begun, ImmutableList<Step> waiting, int hidden, int value) {}

    /// A progress, with the unanswered calls that it has used up.
    private record State(Progress progress, BitSet used) {}

    /// A way to continue from a state: a call takes effect, and leaves a value.
    private record Move(State from, Step step, int value) {}

    private final Unanswered mode;
    private final Map<Optional<String>, Integer> numbers = new HashMap<>();
    private final List<Step> answered = new ArrayList<>();

    /// The unanswered writes, by the value that they write and then by the value that they expect.
    private final Map<Integer, Map<Integer, List<Step>>> unanswered = new LinkedHashMap<>();

    private final Map<Progress, List<BitSet>> visited = new HashMap<>();
    private final Deque<Move> untried = new ArrayDeque<>();
    private long cost;

    /// Prepares the search of a history whose calls are in the order of their begins.
    OrderSearch(List<Call> calls, Unanswered mode) {
        this.mode = mode;
        calls.stream().filter(Call::dependsOnValue).forEach(call -> numbers.putIfAbsent(call.sought(), numbers.size()));
        int count = 0;
        for (Call call : calls) {
            Effect effect = new Effect(call.dependsOnValue() ? number(call.sought()) : ANY, number(call.written()));
            if (call.hasObserved() || call.hasWritten()) {
                answered.add(new Step(answered.size(), call, effect));
            } else if (call.mayWrite()) {
                unanswered
                        .computeIfAbsent(effect.written, _ -> new LinkedHashMap<>())
                        .computeIfAbsent(effect.sought, _ -> new ArrayList<>())
                        .add(new Step(count++, call, effect));
            }
        }
    }

    private int number(Optional<String> value) {
        return numbers.getOrDefault(value, UNSOUGHT);
    }

    /// The work so far. Each unit stands for a small step, and for at most four bytes of memory.
    long cost() {
        return cost;
    }

    Result run(long budget) {
        State state = new State(advance(0, new ArrayList<>(), 0, number(Optional.empty())), new BitSet());
        while (!state.progress.waiting.isEmpty()) {
            if (isNew(state)) {
                moves(state).reversed().forEach(untried::push);
            }
            if (untried.isEmpty()) {
                return Result.CONTRADICTORY;
            } else if (cost > budget) {
                return Result.UNDECIDED;
            }
            state = after(untried.pop());
        }
        return Result.EXPLAINED;
    }

    /// Remembers a state. It is not new if the search has already made the same progress with only a part of its
    /// unanswered calls.
    private boolean isNew(State state) {
        List<BitSet> earlier = visited.computeIfAbsent(state.progress, _ -> new ArrayList<>(1));
        cost += state.progress.waiting.size();
        for (BitSet used : earlier) {
            cost++;
            BitSet more = (BitSet) used.clone();
            more.andNot(state.used);
            if (more.isEmpty()) {
                return false;
            }
        }
        cost += COST_OF_STATE;
        earlier.add(state.used);
        return true;
    }

    /// The moves from a state, the most promising first.
    private List<Move> moves(State state) {
        Progress now = state.progress;
        Step first = now.waiting.getFirst();
        List<Move> moves = new ArrayList<>();
        if (first.isPlainWrite() && first.index < now.hidden) {
            moves.add(new Move(state, first, now.value));
        }
        Set<Effect> effects = new HashSet<>();
        for (Step step : usefulWrites(state)) {
            if (step.fits(now.value) && effects.add(step.effect)) {
                moves.add(new Move(state, step, step.effect.written));
            }
        }
        cost += 8L * moves.size();
        return moves;
    }

    /// The writes that there is a reason to try next: the answered writes in the order of their ends, and then the
    /// unanswered writes.
    private List<Step> usefulWrites(State state) {
        ImmutableList<Step> waiting = state.progress.waiting;
        Step first = waiting.getFirst();
        boolean isAnyWanted = waiting.stream().anyMatch(step -> step.call.isMismatch());
        Deque<Integer> values = new ArrayDeque<>();
        waiting.forEach(step -> values.add(step.effect.sought));
        if (isAnyWanted) {
            values.addAll(unanswered.keySet());
        }
        Set<Integer> wanted = new HashSet<>();
        List<Step> spare = new ArrayList<>();
        while (!values.isEmpty()) {
            int value = values.remove();
            if (wanted.add(value)) {
                for (Step step : unusedWrites(value, state)) {
                    spare.add(step);
                    values.add(step.effect.sought); // a compare-and-set may need another write before it
                }
            }
        }
        Stream<Step> due = waiting.stream()
                .filter(step -> step.call.mayWrite())
                .filter(step -> isAnyWanted
                        || step.equals(first)
                        || !step.isPlainWrite()
                        || wanted.contains(step.effect.written));
        return Stream.concat(due, spare.stream()).toList();
    }

    /// The unanswered calls that can write a value now, one for each effect.
    private List<Step> unusedWrites(int value, State state) {
        long deadline = state.progress.waiting.getFirst().call.end();
        List<Step> unused = new ArrayList<>();
        for (List<Step> alike :
                unanswered.getOrDefault(value, ImmutableMap.of()).values()) {
            cost++;
            alike.stream()
                    .filter(step -> !state.used.get(step.index))
                    .findFirst()
                    .filter(step -> step.call.begin() < deadline)
                    .ifPresent(unused::add);
        }
        return unused;
    }

    private State after(Move move) {
        Progress before = move.from.progress;
        List<Step> waiting = new ArrayList<>(before.waiting);
        BitSet used = move.from.used;
        if (move.step.call.isFinished()) {
            waiting.remove(move.step);
        } else if (mode == Unanswered.AT_MOST_ONCE) {
            used = (BitSet) used.clone();
            used.set(move.step.index);
            cost += used.length() / Short.SIZE;
        }
        boolean hidesOthers = move.step.isPlainWrite() && move.value == move.step.effect.written;
        return new State(advance(before.begun, waiting, hidesOthers ? before.begun : before.hidden, move.value), used);
    }

    /// Lets calls begin until a waiting call ends. Calls that only read, and that the value explains, do not have to
    /// wait.
    private Progress advance(int begun, List<Step> waiting, int hidden, int value) {
        Predicate<Step> isExplained = step -> !step.call.mayWrite() && step.fits(value);
        waiting.removeIf(isExplained);
        long deadline =
                waiting.isEmpty() ? Long.MAX_VALUE : waiting.getFirst().call.end();
        int next = begun;
        for (; next < answered.size() && answered.get(next).call.begin() < deadline; next++) {
            Step step = answered.get(next);
            if (!isExplained.test(step)) {
                waiting.add(step);
                deadline = Math.min(deadline, step.call.end());
            }
        }
        cost += next - begun;
        waiting.sort(Comparator.comparingLong(step -> step.call.end()));
        int lastHidden = waiting.stream()
                .filter(step -> step.isPlainWrite() && step.index < hidden)
                .mapToInt(Step::index)
                .max()
                .orElse(-1);
        return new Progress(next, ImmutableList.copyOf(waiting), lastHidden + 1, value);
    }
}
