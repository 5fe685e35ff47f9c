package dsim.sim.socket;

import dsim.actor.Address;
import dsim.actor.ByteString;

/// A message on its way between two nodes.
///
/// @param message the subject of its trace events
public record Packet(long id, Address from, Address to, Object message, ByteString bytes) {

    /// Takes the place of the message for bytes that only open a stream. Like the handshake of TCP, they cause no trace
    /// events.
    public enum Untraced {
        BYTES
    }

    Packet duplicate() {
        return new Packet(~id, from, to, message, bytes);
    }
}
