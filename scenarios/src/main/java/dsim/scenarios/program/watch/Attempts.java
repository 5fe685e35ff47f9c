package dsim.scenarios.program.watch;

import dsim.actor.ByteString;
import dsim.actor.Observation;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramObservation.OpenAttempt;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Finds out whether the rejected writes of one client may still take effect, without reading its messages.
///
/// Any message that the client sends during a write may be an attempt, and each rejection answers one message. So does
/// the result of a later read, but not the result of a later write, whose message may be a batch with both writes. If
/// no message is left, the write has certainly failed. If the client has sent one message several times and nothing
/// else, the remaining copies are certainly attempts. In all other cases dsim cannot know. A write lasts until it is
/// answered, or its `op` is used again.
final class Attempts {

    private static final class Write {
        final long id;

        /// The number of the client's messages that were sent before this write, or that have been answered.
        long settled;

        /// The last message before the next operation began.
        Optional<ByteString> request = Optional.empty();

        /// Whether all messages until then were equal, so that they must have carried the write.
        boolean isRequestKnown = true;

        int openRequests;
        boolean isRejected;
        OpenAttempt reported = OpenAttempt.NONE;

        Write(long id, long settled) {
            this.id = id;
            this.settled = settled;
        }
    }

    private final Consumer<Observation> facts;
    private final Map<String, Write> byOp = new LinkedHashMap<>();

    /// The writes for which a message has been answered since the client last sent one.
    private final Set<Write> justSettled = new LinkedHashSet<>();

    private String latestOp = "";
    private boolean isReading;

    /// The last message since the latest operation began.
    private Optional<ByteString> latestMessage = Optional.empty();

    private long sent;

    Attempts(Consumer<Observation> facts) {
        this.facts = facts;
    }

    /// Takes over the writes with an `op` from the node's previous process.
    void succeed(Attempts earlier) {
        sent = earlier.sent;
        byOp.putAll(earlier.byOp);
        justSettled.addAll(earlier.justSettled);
        forget("");
    }

    void onBegin(String op, long id, boolean isWrite) {
        forget(op);
        latestOp = op;
        isReading = !isWrite;
        latestMessage = Optional.empty();
        if (isWrite) {
            byOp.put(op, new Write(id, sent));
        }
    }

    void onEnd(String op) {
        forget(op);
        if (isReading && op.equals(latestOp) && latestMessage.isPresent()) {
            byOp.values().stream()
                    .filter(write -> write.isRejected && !write.request.equals(latestMessage))
                    .forEach(this::settleOneMessage);
        }
    }

    private void forget(String op) {
        Optional.ofNullable(byOp.remove(op)).ifPresent(justSettled::remove);
    }

    void onSent(ByteString message) {
        sent++;
        latestMessage = Optional.of(message);
        Write latest = byOp.get(latestOp);
        if (latest != null) {
            latest.isRequestKnown &= latest.request.orElse(message).equals(message);
            latest.request = Optional.of(message);
            latest.openRequests++;
            report(latest);
        }
        justSettled.forEach(this::report);
        justSettled.clear();
    }

    void onRejection(String op) {
        Write write = byOp.get(op);
        if (write != null) {
            write.isRejected = true;
            write.isRequestKnown &= write.request.isPresent() && op.equals(latestOp);
            write.openRequests = Math.max(0, write.openRequests - 1);
            settleOneMessage(write);
        }
    }

    private void settleOneMessage(Write write) {
        write.settled = Math.min(sent, write.settled + 1);
        justSettled.add(write);
        report(write);
    }

    private void report(Write write) {
        OpenAttempt attempt = OpenAttempt.NONE;
        if (write.isRejected && write.settled < sent) {
            attempt = write.isRequestKnown && write.openRequests > 0 ? OpenAttempt.CERTAIN : OpenAttempt.POSSIBLE;
        }
        if (attempt != write.reported) {
            write.reported = attempt;
            facts.accept(new ProgramObservation.Attempted(write.id, attempt));
        }
    }
}
