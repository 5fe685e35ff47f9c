package dsim.scenarios.program.watch;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Observation;
import dsim.check.Doubt;
import dsim.check.Operation;
import dsim.node.Behaviour;
import dsim.scenarios.program.Gap;
import dsim.scenarios.program.Message;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Finds the operation to which each `end` and `fail` of one process belongs. That is the latest operation with the
/// same `op`. A failure is not final, because a client that hears "not the leader" usually asks another server.
///
/// A rule with both `begin: put` and `end: none` treats a line as a whole write, for example of a store's initial
/// value.
final class Operations {

    /// How programs print that a key has no value.
    private static final ImmutableSet<String> NO_VALUE = ImmutableSet.of("", "none", "None", "null");

    /// So many of the latest writes without an answer are compared with each message.
    private static final int UNANSWERED_MAX = 100;

    /// An operation, with the values of the rule that began it.
    private static final class Request {
        final Map<WatchRule.Key, String> values;

        /// An operation that is sent again after its failure gets a new id.
        long id;

        long firstId;

        /// How often the value was sent, less the rejections. Messages of the same instant count once.
        int attempts;

        long sentAtNanos = -1;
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

    /// Empty up to edition 6, which [searches messages][#searchForValues] instead.
    private final Optional<Attempts> attempts;

    private final Map<String, Request> latestByOp = new HashMap<>();
    private final Queue<Request> unansweredWrites = EvictingQueue.create(UNANSWERED_MAX);

    /// The values of `op` with which an operation began while an earlier operation had no answer.
    private final Set<String> overlapping = new HashSet<>();

    /// The initial values that this process has declared, and that earlier processes of its node have declared.
    private final Set<Map<WatchRule.Key, String>> declared = new HashSet<>();

    private final Set<Map<WatchRule.Key, String>> declaredEarlier = new HashSet<>();

    private boolean hasReceived;
    private long count;

    Operations(String node, ProgramSettings.Edition edition, Consumer<Observation> facts, Gaps gaps) {
        this.node = node;
        this.followsRetries = edition.has(Behaviour.RETRIED_OPERATIONS);
        this.attempts = edition.has(Behaviour.COUNTED_ATTEMPTS) ? Optional.of(new Attempts(facts)) : Optional.empty();
        this.facts = facts;
        this.gaps = gaps;
    }

    /// Takes over from the node's previous process. A late answer still finds its operation, if it has an `op`.
    void succeed(Operations earlier) {
        if (followsRetries) {
            count = earlier.count;
            attempts.ifPresent(own -> own.succeed(earlier.attempts.orElseThrow()));
            latestByOp.putAll(earlier.latestByOp);
            latestByOp.remove("");
            declaredEarlier.addAll(earlier.declaredEarlier);
            declaredEarlier.addAll(earlier.declared);
        }
    }

    /// A restarted store prints its initial value again. As a write, that line would excuse the loss of all data.
    boolean repeatsDeclaration(Map<WatchRule.Key, String> values) {
        return !hasReceived && declaredEarlier.contains(values);
    }

    void begin(String op, Map<WatchRule.Key, String> values) {
        Request request = new Request(values);
        Request earlier = latestByOp.put(op, request);
        if (earlier != null && earlier.isOpen() && !earlier.values.equals(values)) {
            overlapping.add(op);
        }
        String value = request.get(WatchRule.Key.VALUE);
        unansweredWrites.removeIf(
                each -> each.equals(earlier) || each.get(WatchRule.Key.VALUE).equals(value));
        if (followsRetries && !value.isEmpty()) {
            unansweredWrites.add(request);
            if (!hasReceived && values.containsKey(WatchRule.Key.END)) {
                declared.add(values);
            }
        }
        boolean isWrite = !request.get(WatchRule.Key.BEGIN).equals(WatchRule.GET);
        if (attempts.isPresent() && isWrite && values.containsKey(WatchRule.Key.END)) {
            facts.accept(new ProgramObservation.Declares(count + 1));
        }
        start(request);
        request.firstId = request.id;
        attempts.ifPresent(own -> own.onBegin(op, request.id, isWrite));
    }

    void end(String op, String answer, String line) {
        Request request = latestByOp.get(op);
        if (request != null && request.answer.isEmpty() && (followsRetries || !request.hasFailed)) {
            if (request.id != request.firstId && !request.hasFailed) {
                facts.accept(new Operation.Failed(request.id)); // the answer stands for all attempts together
            }
            request.answer = Optional.of(answer);
            unansweredWrites.remove(request);
            attempts.ifPresent(own -> own.onEnd(op));
            facts.accept(new Operation.Done(request.firstId, stored(answer)));
        } else if (request == null || overlapping.contains(op) || !request.answer.equals(Optional.of(answer))) {
            cannotPlace(op, line); // otherwise the client has only repeated its answer
        }
    }

    /// A rejection concerns one attempt. An earlier attempt that has timed out may still take effect.
    void fail(String op, String line) {
        Request request = latestByOp.get(op);
        if (request != null && request.isOpen()) {
            request.attempts = Math.max(0, request.attempts - 1);
            if (request.attempts == 0) {
                request.hasFailed = true;
                facts.accept(new Operation.Failed(request.id));
            }
        } else if (request != null && request.answer.isPresent() && overlapping.contains(op)) {
            cannotPlace(op, line);
        }
        attempts.ifPresent(own -> own.onRejection(op));
    }

    void onSent(Message message, long nowNanos) {
        attempts.ifPresentOrElse(own -> own.onSent(message.data()), () -> searchForValues(message.content(), nowNanos));
    }

    /// If the client sends the value of a rejected write again, that write may take effect even if no answer follows.
    private void searchForValues(String content, long nowNanos) {
        for (Request request : unansweredWrites) {
            if ((request.hasFailed || request.sentAtNanos != nowNanos)
                    && hasWord(content, request.get(WatchRule.Key.VALUE))) {
                request.sentAtNanos = nowNanos;
                request.attempts++;
                if (request.hasFailed) {
                    start(request);
                }
            }
        }
    }

    void onReceived() {
        hasReceived = true;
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
                Gap.of(
                        node,
                        isAmbiguous ? Doubt.Kind.MISLEADING : Doubt.Kind.MISSING,
                        ImmutableSet.of(WatchRule.Key.END),
                        "reported the answer '" + line + "', "
                                + (isAmbiguous
                                        ? "which may belong to several operations"
                                        : "but no operation was waiting for one"),
                        isAmbiguous
                                ? "Print an id with each request and its answer, and give it to the rules as 'op'"
                                : "Let a rule with 'begin' match each request, and let the rules with 'end' match one answer to it"));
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
