package dsim.algorithms.gossip.protocol.lab;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.wire.Dialect;
import dsim.algorithms.gossip.wire.Dialect.Habit;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;

/// A neighbour of a [LabPeer], with the number of liveness requests that it has missed in a row. Some published
/// programs never answer these requests. So until a neighbour has answered once, it is alive as long as it accepts
/// connections.
///
/// A connection that hangs has not been accepted. A dialect that keeps its connections opens no new connection as a
/// sign of life, so there every unanswered request is a miss.
final class Neighbour {
    private final Address address;
    private final LabPeer.Config config;
    private final Context<LabMessage, Liveness.Timer> context;
    private final Outbox outbox;
    private final Irregularities irregularities;

    private Dialect dialect;
    private boolean isAwaited;
    private boolean isUnreachable;
    private boolean hasAnswered;
    private int misses;

    /// Whether the connection of the last request is known to have opened.
    private boolean hasConnected;

    Neighbour(
            Address address,
            Dialect dialect,
            LabPeer.Config config,
            Context<LabMessage, Liveness.Timer> context,
            Outbox outbox,
            Irregularities irregularities) {
        this.address = address;
        this.dialect = dialect;
        this.config = config;
        this.context = context;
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
        // The first miss of a neighbour that has never answered is provisional: its connection was not tested.
        return !isUnreachable && misses <= (hasAnswered || !config.testConnections() ? 0 : 1);
    }

    void requestLiveness(String time) {
        if (isAwaited) {
            outbox.finish(address);
        }
        hasConnected = false;
        // Most neighbours answer the first request, so its connection needs a test only if one miss is fatal.
        if (config.testConnections()
                && !hasAnswered
                && !dialect.has(Habit.KEEPS_CONNECTIONS)
                && (isAwaited || config.detection().misses() == 1)) {
            outbox.onDisconnect(address); // the new connection replaces any other
            context.connect(address, new LabPeer.Connected(address));
        }
        isAwaited = true;
        isUnreachable = false;
        outbox.send(address, new LivenessRequest(new Form(dialect, ""), time, context.self()));
    }

    void onConnected() {
        hasConnected = true;
    }

    void onReply() {
        isAwaited = false;
        hasAnswered = true;
        misses = 0;
    }

    void onDisconnect(boolean wasReachable) {
        isUnreachable = !wasReachable || dialect.has(Habit.KEEPS_CONNECTIONS);
        hasConnected = !isUnreachable;
    }

    /// Counts a miss if the last request has no reply yet.
    void onTimeout() {
        if (!isAwaited) {
            return;
        }
        if (!hasAnswered) { // otherwise, the connection stays open for a late reply
            outbox.finish(address);
        }
        if (isUnreachable || hasAnswered || (config.testConnections() && !hasConnected)) {
            misses++;
        } else {
            misses = 0;
            irregularities.report(
                    address.toString(),
                    "does not answer liveness requests, and is alive as long as it accepts connections");
        }
    }
}
