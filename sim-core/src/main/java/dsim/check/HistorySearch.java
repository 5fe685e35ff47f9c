package dsim.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides whether some order of the calls on one value explains all their results. The problem is NP-complete, so the
/// cheap tests come first, and all searches of one object share a budget.
final class HistorySearch {

    /// The budget in the units of [OrderSearch#cost]. It keeps the states of a search below about 120 MB.
    private static final long BUDGET = 30_000_000;

    private static final long COST_OF_CALL = 10;

    enum Result {
        EXPLAINED,
        CONTRADICTORY,
        UNDECIDED
    }

    /// Three searches may use their whole budget.
    private long remaining = 3 * BUDGET;

    /// Tests a history whose calls are in the order of their begins.
    Result decide(List<Call> calls) {
        Result result = decideByZones(calls);
        if (result != Result.UNDECIDED) {
            return result;
        } else if (decideByZones(withoutRetries(calls)) == Result.EXPLAINED) {
            return Result.EXPLAINED;
        }
        if (calls.stream().anyMatch(call -> call.mayWrite() && !call.isFinished())
                && search(calls, OrderSearch.Unanswered.REPEATABLE) == Result.CONTRADICTORY) {
            return Result.CONTRADICTORY;
        }
        return search(calls, OrderSearch.Unanswered.AT_MOST_ONCE);
    }

    /// Guesses that each repeated write is a retry, which found its value already stored and so acts like a read. If an
    /// order explains the result, it also explains the original history.
    private static List<Call> withoutRetries(List<Call> calls) {
        Set<Optional<String>> written = new HashSet<>();
        List<Call> guess = new ArrayList<>();
        for (Call call : calls) {
            boolean isRetry = call.mayWrite() && !call.dependsOnValue() && !written.add(call.written());
            guess.add(isRetry ? call.asRead() : call);
        }
        return guess;
    }

    /// Applies only the test that needs no search.
    Result decideByZones(List<Call> calls) {
        remaining -= COST_OF_CALL * calls.size();
        return Zones.of(calls);
    }

    boolean hasBudget() {
        return remaining > 0;
    }

    private Result search(List<Call> calls, OrderSearch.Unanswered unanswered) {
        OrderSearch search = new OrderSearch(calls, unanswered);
        Result result = search.run(Math.min(BUDGET, remaining));
        remaining -= search.cost();
        return result;
    }
}
