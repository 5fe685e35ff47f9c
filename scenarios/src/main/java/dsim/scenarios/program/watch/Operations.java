package dsim.scenarios.program.watch;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Observation;
import dsim.check.Operation;
import dsim.scenarios.program.Gap;
import dsim.scenarios.program.WatchRule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Finds the operation to which each {@code end} and {@code fail} of one process belongs. That is the latest operation with the same
 * {@code op}. A failure is not final, because a client that hears "not the leader" usually asks another server.
 */
final class Operations {

    /** How programs print that a key has no value. */
    private static final ImmutableSet<String> NO_VALUE = ImmutableSet.of("", "none", "None", "null");

    /** So many of the latest rejected writes are compared with each message. */
    private static final int REJECTED_MAX = 100;

    /** An operation, with the values of the rule that began it. */
    private static final class Request {
        final Map<WatchRule.Key, String> values;
        long id;
        boolean hasFailed;
        Optional<String> answer = Optional.empty();

        Request(Map<WatchRule.Key, String> values) {
            this.values = values;
        }

        String get(WatchRule.Key key) {
            return values.getOrDefault(key, "");
        }

        boolean isOpen() {
            return !hasFailed && answer.isEmpty();
        }
    }

    private final String node;
    private final boolean followsRetries;
    private final Consumer<Observation> facts;
    private final Gaps gaps;
    private final Map<String, Request> latestByOp = new HashMap<>();
    private final Queue<Request> rejectedWrites = EvictingQueue.create(REJECTED_MAX);

    /** The values of {@code op} with which an operation began while an earlier operation had no answer. */
    private final Set<String> overlapping = new HashSet<>();

    private long count;

    Operations(String node, boolean followsRetries, Consumer<Observation> facts, Gaps gaps) {
        this.node = node;
        this.followsRetries = followsRetries;
        this.facts = facts;
        this.gaps = gaps;
    }

    void begin(String op, Map<WatchRule.Key, String> values) {
        Request request = new Request(values);
        Request earlier = latestByOp.put(op, request);
        if (earlier != null && earlier.isOpen() && !earlier.values.equals(values)) {
            overlapping.add(op);
        }
        rejectedWrites.removeIf(
                each -> each.equals(earlier) || each.get(WatchRule.Key.VALUE).equals(request.get(WatchRule.Key.VALUE)));
        start(request);
    }

    void end(String op, String answer, String line) {
        Request request = latestByOp.get(op);
        if (request != null && request.answer.isEmpty() && (followsRetries || !request.hasFailed)) {
            request.answer = Optional.of(answer);
            rejectedWrites.remove(request);
            facts.accept(new Operation.Done(request.id, stored(answer)));
        } else if (request == null || overlapping.contains(op) || !request.answer.equals(Optional.of(answer))) {
            cannotPlace(op, line); // otherwise the client has only repeated its answer
        }
    }

    void fail(String op, String line) {
        Request request = latestByOp.get(op);
        if (request != null && request.isOpen()) {
            request.hasFailed = true;
            if (followsRetries && !request.get(WatchRule.Key.VALUE).isEmpty()) {
                rejectedWrites.add(request);
            }
            facts.accept(new Operation.Failed(request.id));
        } else if (request != null && request.answer.isPresent() && overlapping.contains(op)) {
            cannotPlace(op, line);
        }
    }

    /** If the client sends the value of a rejected write again, that write may take effect even if no answer follows. */
    void onSent(String content) {
        for (Request request : List.copyOf(rejectedWrites)) {
            if (hasWord(content, request.get(WatchRule.Key.VALUE))) {
                rejectedWrites.remove(request);
                start(request);
            }
        }
    }

    private static boolean hasWord(String text, String word) {
        return text.contains(word)
                && Pattern.compile("(?<!\\w)" + Pattern.quote(word) + "(?!\\w)")
                        .matcher(text)
                        .find();
    }

    private void cannotPlace(String op, String line) {
        boolean isAmbiguous = overlapping.contains(op);
        gaps.add(
                new Gap(
                        node,
                        isAmbiguous ? Gap.Kind.MISLEADING : Gap.Kind.MISSING,
                        ImmutableSet.of(WatchRule.Key.END),
                        "reported the answer '" + line + "', "
                                + (isAmbiguous
                                        ? "which may belong to several operations"
                                        : "but no operation was waiting for one"),
                        isAmbiguous
                                ? "Print an id with each request and its answer, and give it to the rules as 'op'"
                                : "Let a rule with 'begin' match each request, and let the rules with 'end' match only answers"));
    }

    private void start(Request request) {
        request.id = ++count;
        request.hasFailed = false;
        String key = request.get(WatchRule.Key.KEY);
        Optional<String> value = stored(request.get(WatchRule.Key.VALUE));
        facts.accept(
                switch (request.get(WatchRule.Key.BEGIN)) {
                    case WatchRule.GET -> new Operation.Read(count, key);
                    case WatchRule.CAS ->
                        new Operation.CompareAndSet(count, key, stored(request.get(WatchRule.Key.EXPECTED)), value);
                    default ->
                        value.isPresent()
                                ? new Operation.Write(count, key, value.get())
                                : new Operation.Remove(count, key);
                });
    }

    private static Optional<String> stored(String value) {
        return NO_VALUE.contains(value) ? Optional.empty() : Optional.of(value);
    }
}
