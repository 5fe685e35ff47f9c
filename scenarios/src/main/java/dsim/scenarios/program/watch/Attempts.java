package dsim.scenarios.program.watch;

import dsim.actor.ByteString;
import dsim.actor.Observation;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramObservation.OpenAttempt;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds out whether the rejected writes of one client may still take effect, without reading its messages.
 *
 * <p>Any message that the client sends during a write may be an attempt, and each rejection answers one message. If no message is
 * left, the write has certainly failed. If the client has sent one message several times and nothing else, the remaining copies
 * are certainly attempts. In all other cases dsim cannot know. A write lasts until it is answered, or its {@code op} is used again.
 */
final class Attempts {

    private static final class Write {
        final long id;

        /** The number of the client's messages that were sent before this write, or that its rejections have answered. */
        long settled;

        /** The last message before the next operation began. */
        Optional<ByteString> request = Optional.empty();

        /** Whether all messages until then were equal, so that they must have carried the write. */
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
    private final Map<String, Write> byOp = new HashMap<>();

    /** The writes that were rejected since the last message. */
    private final Set<Write> justRejected = new LinkedHashSet<>();

    private String latestOp = "";
    private long sent;

    Attempts(Consumer<Observation> facts) {
        this.facts = facts;
    }

    /** Takes over the writes with an {@code op} from the node's previous process. */
    void succeed(Attempts earlier) {
        sent = earlier.sent;
        byOp.putAll(earlier.byOp);
        justRejected.addAll(earlier.justRejected);
        onEnd("");
    }

    void onBegin(String op, long id, boolean isWrite) {
        onEnd(op);
        latestOp = op;
        if (isWrite) {
            byOp.put(op, new Write(id, sent));
        }
    }

    void onEnd(String op) {
        Optional.ofNullable(byOp.remove(op)).ifPresent(justRejected::remove);
    }

    void onSent(ByteString message) {
        sent++;
        Write latest = byOp.get(latestOp);
        if (latest != null) {
            latest.isRequestKnown &= latest.request.orElse(message).equals(message);
            latest.request = Optional.of(message);
            latest.openRequests++;
            report(latest);
        }
        justRejected.forEach(this::report);
        justRejected.clear();
    }

    void onRejection(String op) {
        Write write = byOp.get(op);
        if (write != null) {
            write.isRejected = true;
            write.isRequestKnown &= write.request.isPresent() && op.equals(latestOp);
            write.openRequests = Math.max(0, write.openRequests - 1);
            write.settled = Math.min(sent, write.settled + 1);
            justRejected.add(write);
            report(write);
        }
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
