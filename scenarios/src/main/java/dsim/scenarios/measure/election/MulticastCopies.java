package dsim.scenarios.measure.election;

import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Recognizes a multicast that goes to several sockets of one node. The trace shows a send for each socket, all with
/// the same payload object.
final class MulticastCopies {
    private @Nullable Payload latest;
    private final Set<String> receivers = new HashSet<>();

    /// Takes the next send of a run, and says whether its datagram has already been sent to that node.
    @SuppressWarnings("ReferenceEquality") // an equal payload in another object is a further message
    boolean isFurtherCopy(TraceEvent send) {
        if (!(send.subject() instanceof Payload payload) || !payload.isDatagram()) {
            return false;
        }
        if (payload != latest) {
            latest = payload;
            receivers.clear();
        }
        return !receivers.add(send.peer().host());
    }
}
