package dsim.scenarios.run.trail;

import dsim.check.Operation;
import dsim.check.Verdict;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;

/// An operation that a failed check of a history quotes.
///
/// @param begin the event of its begin
/// @param end the event of its answer; empty if there was none before the failure
record QuotedOperation(TraceEvent begin, Optional<TraceEvent> end) {

    /// The operations that a verdict quotes, in the order of their ends.
    ///
    /// @param history all events of the run whose subject is an [Operation]
    static List<QuotedOperation> of(Verdict verdict, List<TraceEvent> history) {
        return verdict.quoted().stream()
                .map(position -> at(position.intValue() - 1, history, verdict.atNanos()))
                .toList();
    }

    /// A restarted node may use an id again, and a failed operation may still get an answer.
    private static QuotedOperation at(int index, List<TraceEvent> history, long untilNanos) {
        TraceEvent begin = history.get(index);
        long id = ((Operation) begin.subject()).id();
        Optional<TraceEvent> end = Optional.empty();
        for (TraceEvent event : history.subList(index + 1, history.size())) {
            Operation operation = (Operation) event.subject();
            if (event.node().equals(begin.node()) && operation.id() == id && event.timeNanos() <= untilNanos) {
                if (!(operation instanceof Operation.Failed)) {
                    return new QuotedOperation(begin, operation instanceof Operation.Done ? Optional.of(event) : end);
                }
                end = Optional.of(event);
            }
        }
        return new QuotedOperation(begin, end);
    }

    String node() {
        return begin.node().host();
    }

    boolean isRead() {
        return begin.subject() instanceof Operation.Read;
    }

    /// Whether the operation certainly had no effect.
    boolean isRefused() {
        return end.filter(event -> event.subject() instanceof Operation.Failed).isPresent()
                || (begin.subject() instanceof Operation.CompareAndSet
                        && result().filter("false"::equalsIgnoreCase).isPresent());
    }

    boolean hasSucceeded() {
        return end.isPresent() && !isRefused();
    }

    /// Whether this operation had succeeded before another began.
    boolean precedes(QuotedOperation other) {
        return hasSucceeded() && end.orElseThrow().index() < other.begin.index();
    }

    private Optional<String> result() {
        return end.flatMap(event -> event.subject() instanceof Operation.Done done ? done.value() : Optional.empty());
    }

    /// The value that the operation has read, or tries to store.
    Optional<String> value() {
        if (begin.subject() instanceof Operation.Write write) {
            return Optional.of(write.value());
        } else if (begin.subject() instanceof Operation.CompareAndSet cas) {
            return cas.value();
        }
        return isRead() ? result() : Optional.empty();
    }

    static String shown(Optional<String> value) {
        return value.orElse("nothing");
    }

    /// Describes the operation after the name of its node, such as `writes k = 7 (acknowledged at 1.020 s)`.
    String words() {
        if (isRead() && hasSucceeded()) {
            return action() + " (asked at " + RunText.time(begin.timeNanos()) + ")";
        }
        String outcome = isRefused() ? "refused" : "acknowledged";
        return action() + " ("
                + end.map(event -> outcome + " at " + RunText.time(event.timeNanos()))
                        .orElse("no answer before the failure")
                + ")";
    }

    private String action() {
        return switch ((Operation) begin.subject()) {
            case Operation.Read read -> "reads " + assignment(read.key());
            case Operation.Write write -> "writes " + assignment(write.key());
            case Operation.CompareAndSet cas ->
                "writes " + assignment(cas.key()) + " if it finds " + shown(cas.expected());
            case Operation.Remove remove -> "removes " + (remove.key().isEmpty() ? "the value" : remove.key());
            case Operation.Done _, Operation.Failed _ ->
                throw new AssertionError("begins no operation: " + begin.subject());
        };
    }

    private String assignment(String key) {
        return (key.isEmpty() ? "" : key + " = ") + shown(value());
    }
}
