package dsim.sim.socket;

import dsim.actor.Address;
import dsim.trace.TraceSink;

/// A sink that also learns of the troubles of TCP connections for which a run has no event.
public interface ConnectionSink extends TraceSink {

    /// The troubles of a connection.
    enum Incident {
        /// The request for a connection, or the answer to that request, was lost. TCP will repeat the request.
        UNANSWERED,
        /// The program has closed a socket that was still connecting, usually after a timeout.
        ABANDONED,
        /// The peer's process has ended, which has closed the connection.
        PEER_GONE
    }

    /// Called when a connection of a node runs into trouble. This is in neither the digest nor the event log.
    void onIncident(long timeNanos, Address node, Address peer, Incident incident);
}
