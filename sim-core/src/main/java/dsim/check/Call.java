package dsim.check;

import dsim.actor.Address;
import dsim.document.Numbers;
import java.util.Locale;
import java.util.Optional;

/// An operation from its begin to its end. An unfinished one ends last, with any result.
final class Call {

    private final Address node;
    private final Operation operation;
    private final long begin;
    private final long beginNanos;
    private long end = Long.MAX_VALUE;
    private long endNanos = Long.MAX_VALUE;
    private Optional<String> result = Optional.empty();
    private boolean hasFailed;

    /// Whether this is a compare-and-set whose comparison has to be explained.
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
        hasFailed = false;
    }

    void fail(long position, long nanos) {
        end(position, nanos, Optional.empty());
        hasFailed = true;
    }

    /// Returns a compare-and-set with the same effect, but without its comparison. An order that explains the original
    /// explains the copy.
    Call withoutComparison() {
        if (!compares || hasFailed) {
            return this;
        }
        Call copy = unfinished();
        copy.end(end, endNanos, result);
        copy.compares = false;
        return copy;
    }

    /// Returns a read, at the same time as this call, that has seen the value which this call writes.
    Call asRead() {
        Call read = new Call(node, new Operation.Read(operation.id(), key()), begin, beginNanos);
        read.end(end, endNanos, written());
        return read;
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

    /// Whether this call ended at the instant of its begin, with no other event of the history in between.
    boolean isImmediate() {
        return end == begin + 1 && endNanos == beginNanos;
    }

    boolean isRead() {
        return operation instanceof Operation.Read;
    }

    /// Whether this is a compare-and-set that was answered with false.
    private boolean isDenied() {
        return operation instanceof Operation.CompareAndSet
                && result.filter("false"::equalsIgnoreCase).isPresent();
    }

    /// Whether an order has to explain why this compare-and-set did not find the expected value.
    boolean isMismatch() {
        return compares && isDenied();
    }

    boolean mayWrite() {
        return !isRead() && !isDenied() && !hasFailed;
    }

    /// Whether the answer says something about the stored value.
    boolean hasObserved() {
        return isFinished() && !hasFailed && (isRead() || compares);
    }

    /// Whether this call can end with a result. A compare-and-set needs true or false.
    boolean accepts(Optional<String> answer) {
        return !compares
                || answer.filter(word -> word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false"))
                        .isPresent();
    }

    /// Whether the place of this call in an order depends on the value [#sought].
    boolean dependsOnValue() {
        return hasObserved() || (compares && !hasFailed);
    }

    /// The value that a read has returned, or that a compare-and-set expects.
    Optional<String> sought() {
        return operation instanceof Operation.CompareAndSet cas ? cas.expected() : result;
    }

    String key() {
        return Operation.keyOf(operation);
    }

    /// The value that this call tries to store.
    Optional<String> written() {
        if (operation instanceof Operation.CompareAndSet cas) {
            return cas.value();
        }
        return operation instanceof Operation.Write write ? Optional.of(write.value()) : Optional.empty();
    }

    /// Whether the answer shows that the value [#sought] was stored.
    boolean hasSeenValue() {
        return hasObserved() && !isMismatch();
    }

    /// Whether the answer shows that this call has stored its value.
    boolean hasWritten() {
        return isFinished() && mayWrite();
    }

    private static String shown(Optional<String> value) {
        return Evidence.shortened(value.orElse("nothing"));
    }

    private String words() {
        String key = key().isEmpty() ? "" : " " + key();
        if (operation instanceof Operation.CompareAndSet cas) {
            return "cas" + key + " from " + shown(cas.expected()) + " to "
                    + shown(cas.value())
                    + result.map(answer -> " -> " + answer).orElse("");
        } else if (operation instanceof Operation.Write) {
            return "write" + key + " = " + shown(written());
        }
        return isRead() ? "read" + key + " -> " + shown(result) : "remove" + key;
    }

    @Override
    public String toString() {
        double from = Numbers.inSeconds(beginNanos);
        return node.host() + " " + words() + (hasFailed ? " -> failed" : "")
                + (end == Long.MAX_VALUE
                        ? String.format(Locale.ROOT, " (from %.3f s)", from)
                        : String.format(Locale.ROOT, " (%.3f to %.3f s)", from, Numbers.inSeconds(endNanos)));
    }
}
