package dsim.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.network.DropReason;
import dsim.trace.Call;
import dsim.trace.TraceDispatcher;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.util.Optional;

/// Sends the trace events of all nodes of a host to the registered sinks.
final class LiveTrace {

    final LocalCalls calls = new LocalCalls();

    private final TraceDispatcher dispatcher;
    private final ImmutableList<TraceSink> sinks;
    private long messages;

    LiveTrace(ImmutableList<TraceSink> sinks) {
        this.sinks = sinks;
        this.dispatcher =
                new TraceDispatcher(sinks.stream().map(Guarded::new).collect(ImmutableList.toImmutableList()));
    }

    private record Guarded(TraceSink sink) implements TraceSink {

        @Override
        public void on(TraceEvent event) {
            try {
                sink.on(event);
            } catch (RuntimeException | AssertionError thrown) {
                throw new SinkFailure(thrown);
            }
        }

        @Override
        public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
            sink.onPartsOfFault(parts);
        }
    }

    void fault(Kind kind, long at, String faultKind, String text, ImmutableList<ImmutableList<Address>> parts) {
        dispatcher.emitFault(kind, at, faultKind, text, parts);
    }

    void emit(Kind kind, long at, Address node, Object subject) {
        dispatcher.emit(kind, at, node, subject);
    }

    /// Reports an event of a message.
    void emit(Kind kind, long at, Address node, Address peer, Object message, int bytes, String reason) {
        dispatcher.emit(kind, at, node, peer, message, ++messages, bytes, reason);
    }

    /// Runs code that reports an event of a TCP connection.
    void during(Optional<Call> call, Runnable reporting) {
        dispatcher.during(call, reporting);
    }

    void refused(long at, Address client, Address node, Object request) {
        dispatcher.emit(Kind.DROP, at, client, node, request, 0, 0, DropReason.DOWN.toString());
    }

    /// Reports a refused connection of which its node does not learn.
    void refusedAfterClose(long at, Call call) {
        sinks.forEach(sink -> sink.onRefused(at, call));
    }

    void disconnected(long at, Address node, Address peer, DisconnectReason reason, Optional<DisconnectCause> cause) {
        dispatcher.emitDisconnect(at, node, peer, reason, cause);
    }

    /// Thrown when a sink throws, possibly during a handler. An error, so that the actor is not held responsible.
    static final class SinkFailure extends Error {

        private static final long serialVersionUID = 1;

        /// The exception that the sink threw.
        final Throwable thrown;

        SinkFailure(Throwable thrown) {
            super(thrown);
            this.thrown = thrown;
        }
    }
}
