package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import dsim.trace.MessageIdentity;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The messages of a run with their identities and outcomes. */
final class SentMessages implements TraceSink {

    /** A message that links have dropped. */
    record Lost(MessageIdentity message, long sentAtNanos) {}

    /** A message that has arrived. */
    record Delivered(MessageIdentity message, long sentAtNanos, long latencyNanos) {}

    private record Sent(MessageIdentity message, long atNanos) {}

    private final MessageIdentity.Counter counter = new MessageIdentity.Counter();
    private final Map<Long, Sent> sent = new LinkedHashMap<>();
    private final List<Lost> lost = new ArrayList<>();
    private final List<Delivered> delivered = new ArrayList<>();

    @Override
    public void on(TraceEvent event) {
        Sent message = sent.get(event.message());
        switch (event.kind()) {
            case SEND -> {
                MessageIdentity identity = counter.next(event.node(), event.peer(), event.subject());
                sent.put(event.message(), new Sent(identity, event.timeNanos()));
            }
            case DROP -> {
                if (message != null
                        && (event.reason().equals("loss") || event.reason().equals("cut"))) {
                    lost.add(new Lost(message.message(), message.atNanos()));
                }
            }
            case DELIVER -> {
                if (message != null) {
                    delivered.add(
                            new Delivered(message.message(), message.atNanos(), event.timeNanos() - message.atNanos()));
                }
            }
            default -> {}
        }
    }

    /** The messages that links have dropped, oldest first. */
    ImmutableList<Lost> lost() {
        return ImmutableList.copyOf(lost);
    }

    /** The delivered messages, oldest first. */
    ImmutableList<Delivered> delivered() {
        return ImmutableList.copyOf(delivered);
    }
}
