package dsim.sim.socket;

import dsim.actor.Address;
import dsim.network.DeliveryTimes;
import dsim.network.DropReason;
import dsim.network.Network;
import dsim.network.TcpModel;
import dsim.sim.tcp.Patience;
import dsim.trace.TraceEvent;
import java.util.Optional;
import java.util.function.Consumer;

/// The services of the simulation that sockets need. Nodes are given by addresses that carry their index.
public interface Kernel {

    /// True time since the run began, in nanoseconds.
    long now();

    /// Whether a node has lost power, and has not restarted yet.
    boolean isWithoutPower(Address node);

    /// Schedules a task at a node.
    ///
    /// @param key orders the tasks of one instant
    void schedule(long atNanos, Address node, long key, Runnable task);

    /// The id of the next packet between two nodes.
    long nextId(Address from, Address to);

    Network network();

    TcpModel tcp();

    Patience patience();

    /// Asks the network when the copies of a packet arrive. The result is valid until the next call.
    DeliveryTimes route(Address from, Address to, long id, int bytes);

    /// Routes a packet of UDP, which faults may also reorder.
    DeliveryTimes routeDatagram(Address from, Address to, long id, int bytes);

    /// Traces the sending of a message, and transmits it while the faults of this single message are in force.
    void send(Packet packet, Runnable transmission);

    /// Within [#send]: suspends those faults, and returns what runs a later transmission while they are in force.
    Optional<Consumer<Runnable>> postponeFaults();

    /// Counts a segment that is repeated.
    void onRetransmission();

    /// Tells each [ConnectionSink] of a trouble of a connection.
    void report(Address node, Address peer, ConnectionSink.Incident incident);

    /// Traces what happens to a message after it was sent.
    void trace(TraceEvent.Kind kind, Packet packet, String reason);

    default void drop(Packet packet, DropReason reason) {
        trace(TraceEvent.Kind.DROP, packet, reason.toString());
    }

    /// Reports a message that has arrived, but follows a segment that never will.
    void loseWithConnection(Packet packet);

    /// Reports that [Host#poll] has an event for a node.
    void onArrival(Address node);
}
