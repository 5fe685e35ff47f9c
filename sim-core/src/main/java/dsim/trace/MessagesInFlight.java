package dsim.trace;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Identifies the messages of a simulated run. Stores only those that are on their way.
public final class MessagesInFlight {

    private record Sent(MessageIdentity message, int copies) {}

    private final MessageIdentity.Counter counter = new MessageIdentity.Counter();
    private final Map<Long, Sent> sent = new HashMap<>();

    /// The message that an event is about; empty if it is about none, or about one from outside. Has to be called once
    /// for each event.
    public Optional<MessageIdentity> next(TraceEvent event) {
        return Optional.ofNullable(
                switch (event.kind()) {
                    case SEND -> {
                        MessageIdentity message = counter.next(event.node(), event.peer(), event.subject());
                        sent.put(event.message(), new Sent(message, 1));
                        yield message;
                    }
                    case DUPLICATE -> copy(event.message(), 1);
                    case DELIVER, DROP -> copy(event.message(), -1);
                    default -> null;
                });
    }

    private @Nullable MessageIdentity copy(long id, int more) {
        Sent before = sent.get(id);
        if (before == null) {
            return null;
        }
        if (before.copies() + more > 0) {
            sent.put(id, new Sent(before.message(), before.copies() + more));
        } else {
            sent.remove(id);
        }
        return before.message();
    }
}
