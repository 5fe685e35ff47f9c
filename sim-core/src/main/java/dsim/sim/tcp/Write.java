package dsim.sim.tcp;

import java.util.Optional;
import java.util.function.Consumer;

/// A message, or the end of a stream, in a [Flow]. It either arrives whole, or is reported as lost.
public abstract class Write {

    final long id;
    final int bytes;
    final Optional<Consumer<Runnable>> faults;

    /// The number of writes before it in its flow, and of their bytes.
    long number;

    long start;

    /// A write.
    ///
    /// @param id decides what the network does to its first segment
    /// @param faults runs the first transmission of that segment while the faults of this single message are in force
    protected Write(long id, int bytes, Optional<Consumer<Runnable>> faults) {
        this.id = id;
        this.bytes = bytes;
        this.faults = faults;
    }

    final long end() {
        return start + bytes;
    }

    /// Called when this write has arrived, and so have all writes before it.
    protected abstract void onArrival();

    /// Called when the first bytes of this write have arrived, and more follow. Called only if the connection
    /// [Flow.Connection#readsParts].
    protected void onPart(int arrivedBytes) {}

    /// The flow has ended before all of it was on its way.
    protected abstract void onLost(boolean hasTimedOut);
}
