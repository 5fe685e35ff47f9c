package dsim.sim.socket;

import dsim.actor.Address;
import dsim.actor.ByteString;

/**
 * A message on its way between two nodes.
 *
 * @param message the subject of its trace events
 */
public record Packet(long id, Address from, Address to, Object message, ByteString bytes) {

    Packet duplicate() {
        return new Packet(~id, from, to, message, bytes);
    }
}
