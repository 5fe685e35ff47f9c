package dsim.live;

import dsim.actor.Address;
import dsim.live.control.Script;
import java.nio.ByteBuffer;
import java.time.Instant;

/// The input and output of nodes: sockets, or the recording of a run. Its methods never call the node.
interface IoDriver {

    /// The wall clock time at which the present step began, `at` nanoseconds after the beginning of the run.
    Instant clock(long at);

    /// Connects to [Connection#socket]. The node is notified later if that fails.
    OutboundChannel connect(LiveNode node, Connection connection);

    void send(LiveNode node, Address to, byte[] datagram);

    /// Sends a datagram to another node of the host, at a time since the run began.
    void sendAt(long dueNanos, LiveNode node, Address to, byte[] datagram);

    /// The requests, the faults and the network of the run.
    Script script();

    /// Passes a request to the storage of a node.
    void store(LiveNode node, Object request);

    /// Sets a timer. The number identifies it within the node.
    void setTimer(LiveNode node, long number, long dueNanos);

    void cancelTimer(LiveNode node, long number);

    /// Notes why received bytes are about to be dropped, so that the user can be told.
    default void onUnreadable(Address peer, ByteBuffer frame, String reason) {}

    /// Releases the resources of a node whose actor has thrown an exception.
    void failed(LiveNode node, NodeFailure failure);
}
