package dsim.algorithms.gossip.protocol.lab;

import dsim.actor.Address;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.Dialect.Habit;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;

/**
 * A neighbour of a {@link LabPeer}, with the number of liveness requests that it has missed in a row. Some published programs never answer
 * these requests. So until a neighbour has answered once, it is alive as long as it accepts connections.
 */
final class Neighbour {
    private final Address address;
    private final Outbox outbox;
    private final Irregularities irregularities;

    private Dialect dialect;
    private boolean isAwaited;
    private boolean isUnreachable;
    private boolean hasAnswered;
    private int misses;

    Neighbour(Address address, Dialect dialect, Outbox outbox, Irregularities irregularities) {
        this.address = address;
        this.dialect = dialect;
        this.outbox = outbox;
        this.irregularities = irregularities;
    }

    Address address() {
        return address;
    }

    Dialect dialect() {
        return dialect;
    }

    void speaks(Dialect heard) {
        dialect = heard;
    }

    int misses() {
        return misses;
    }

    boolean seemsAlive() {
        return !isUnreachable && misses == 0;
    }

    void requestLiveness(String time, Address self) {
        if (isAwaited) {
            outbox.finish(address);
        }
        isAwaited = true;
        isUnreachable = false;
        outbox.send(address, new LivenessRequest(new Form(dialect, ""), time, self));
    }

    void onReply() {
        isAwaited = false;
        hasAnswered = true;
        misses = 0;
    }

    void onDisconnect(boolean wasReachable) {
        isUnreachable = !wasReachable || dialect.has(Habit.KEEPS_CONNECTIONS);
    }

    /** Counts a miss if the last request has no reply yet. */
    void onTimeout() {
        if (!isAwaited) {
            return;
        }
        if (!hasAnswered) { // otherwise, the connection stays open for a late reply
            outbox.finish(address);
        }
        if (isUnreachable || hasAnswered) {
            misses++;
        } else {
            misses = 0;
            irregularities.report(
                    address.toString(),
                    "does not answer liveness requests, and is alive as long as it accepts connections");
        }
    }
}
