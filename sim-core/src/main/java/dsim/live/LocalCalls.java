package dsim.live;

import dsim.actor.Address;
import dsim.trace.Call;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// Numbers the TCP connections of a host. If one node calls another, the caller's local port tells which two ends
/// belong together.
final class LocalCalls {

    /// No local node accepts a call to another program, so the oldest calls are forgotten.
    private static final int UNACCEPTED_MAX = 10_000;

    /// The system may use one local port for calls to several peers at once.
    private record Route(Address from, int toPort) {}

    private final SequencedMap<Route, Call> unaccepted = new LinkedHashMap<>();
    private boolean arePortsKnown = true;
    private long count;

    /// Gives no connection a [Call], because the replayed recording lacks the local ports.
    void lackPorts() {
        arePortsKnown = false;
    }

    /// Numbers a connection that a node opens.
    Optional<Call> open() {
        return arePortsKnown ? Optional.of(new Call(++count, Optional.empty(), Optional.empty())) : Optional.empty();
    }

    /// Notes the local socket of a connection that a node has opened.
    void onConnected(Address node, Connection connection, Address local) {
        connection.call.ifPresent(call -> unaccepted.putLast(
                new Route(local, connection.socket.port()),
                new Call(call.number(), Optional.of(node), Optional.empty())));
        if (unaccepted.size() > UNACCEPTED_MAX) {
            unaccepted.pollFirstEntry();
        }
    }

    /// Numbers a connection that a node accepts from a socket.
    Optional<Call> accept(Address node, Address from) {
        return Optional.ofNullable(unaccepted.remove(new Route(from, node.port())))
                .or(this::open);
    }
}
