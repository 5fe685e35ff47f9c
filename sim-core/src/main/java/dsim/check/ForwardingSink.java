package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;

/// The base of a sink that wraps another sink. It forwards the events, and the notices that a host sends beside them.
public abstract class ForwardingSink implements TraceSink {

    private final TraceSink receiver;

    protected ForwardingSink(TraceSink receiver) {
        this.receiver = receiver;
    }

    @Override
    public void on(TraceEvent event) {
        receiver.on(event);
    }

    @Override
    public void onEndOfRun(long endNanos) {
        receiver.onEndOfRun(endNanos);
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return receiver.kinds();
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        receiver.onLostWithConnection(drop);
    }

    @Override
    public void onRetransmission() {
        receiver.onRetransmission();
    }

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        receiver.onPartsOfFault(parts);
    }
}
