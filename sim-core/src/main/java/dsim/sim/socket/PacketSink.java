package dsim.sim.socket;

import dsim.trace.TraceSink;

/** A sink that also reads the bytes of messages, which the events of actors do not have. */
public interface PacketSink extends TraceSink {

    /** Called just before the event that reports the sending of this packet. */
    void beforeSend(Packet packet);
}
