package dsim.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.network.DropReason;
import dsim.trace.TraceDispatcher;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;

/** Sends the trace events of all nodes of a host to the registered sinks. */
final class LiveTrace {

    private final TraceDispatcher dispatcher;
    private long messages;

    LiveTrace(ImmutableList<TraceSink> sinks) {
        this.dispatcher =
                new TraceDispatcher(sinks.stream().map(LiveTrace::guarded).collect(ImmutableList.toImmutableList()));
    }

    private static TraceSink guarded(TraceSink sink) {
        return event -> {
            try {
                sink.on(event);
            } catch (RuntimeException | AssertionError thrown) {
                throw new SinkFailure(thrown);
            }
        };
    }

    void emit(Kind kind, long at, Address node, Object subject) {
        dispatcher.emit(kind, at, node, subject);
    }

    /** Reports an event of a message. */
    void emit(Kind kind, long at, Address node, Address peer, Object message, int bytes, String reason) {
        dispatcher.emit(kind, at, node, peer, message, ++messages, bytes, reason);
    }

    void refused(long at, Address client, Address node, Object request) {
        dispatcher.emit(Kind.DROP, at, client, node, request, 0, 0, DropReason.DOWN.toString());
    }

    void disconnected(long at, Address node, Address peer, DisconnectReason reason) {
        dispatcher.emit(Kind.DISCONNECT, at, node, peer, reason, 0, 0, reason.name());
    }

    /** Thrown when a sink throws, possibly during a handler. An error, so that the actor is not held responsible. */
    static final class SinkFailure extends Error {

        private static final long serialVersionUID = 1;

        /** The exception that the sink threw. */
        final Throwable thrown;

        SinkFailure(Throwable thrown) {
            super(thrown);
            this.thrown = thrown;
        }
    }
}
