package dsim.algorithms.clocks.history;

import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.algorithms.clocks.wire.CourseMessage.ClockReport;
import dsim.algorithms.clocks.wire.PythonTime;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds the node behind each connection of a Berkeley master, which itself knows only addresses such as
/// `127.0.0.1:50112`.
public final class SlaveNames implements MessageSink {

    private final Map<String, Address> nodes = new HashMap<>();
    private final Map<Address, Address> byConnection = new HashMap<>();

    /// The senders of the reports that are under way. On real sockets, only the time in a report tells who has sent it.
    private final Map<Instant, Address> reporters = new HashMap<>();

    /// The sender of the message that is being handled, if it is a node of this run.
    private Optional<Address> sender = Optional.empty();

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.START) {
            nodes.put(event.node().host(), event.node());
        } else if (event.kind() == TraceEvent.Kind.SEND
                && event.subject() instanceof ClockReport report
                && nodes.containsKey(event.peer().host())) {
            reporters.put(PythonTime.asSent(report.clock()), event.node());
        } else if (event.kind() == TraceEvent.Kind.DELIVER) {
            Optional<Address> reporter = event.subject() instanceof ClockReport report
                    ? Optional.ofNullable(reporters.remove(PythonTime.asSent(report.clock())))
                    : Optional.empty();
            boolean isNamed = !event.peer().host().contains(":"); // a live trace has whole addresses as hosts
            sender = isNamed ? Optional.of(nodes.getOrDefault(event.peer().host(), event.peer())) : reporter;
        } else if (event.subject() instanceof OffsetSeen seen) {
            sender.ifPresent(node -> byConnection.put(seen.node(), node));
            sender = Optional.empty();
        } else if (event.kind() == TraceEvent.Kind.RESUME) {
            sender = Optional.empty(); // the messages that have waited are from several senders
        }
    }

    /// The node that has opened a connection, or the connection's own address if the slave is not a part of this run.
    public Address of(Address connection) {
        return nodes.getOrDefault(connection.host(), byConnection.getOrDefault(connection, connection));
    }
}
