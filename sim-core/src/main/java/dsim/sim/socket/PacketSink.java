package dsim.sim.socket;

import dsim.actor.ByteString;
import dsim.trace.TraceSink;
import java.util.function.Supplier;

/// A sink that also reads the bytes of messages, which the events of actors do not have.
public interface PacketSink extends TraceSink {

    /// Called just before the event that reports the sending of a message. Between actors, its bytes are computed on
    /// demand.
    void beforeSend(Supplier<ByteString> bytes);
}
