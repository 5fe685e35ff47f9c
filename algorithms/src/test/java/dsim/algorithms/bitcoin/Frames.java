package dsim.algorithms.bitcoin;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.wire.BitcoinWire;
import dsim.codec.ByteSink;

/** Frames of any content. */
public final class Frames {
    private Frames() {}
    /** A frame as a node of the network would send it. */
    public static ByteString frame(BitcoinWire wire, String command, ByteString payload) {
        ByteSink out = new ByteSink();
        wire.codec(Address.of("node", 1)).encode(new BitcoinMessage.Other(command, payload), out);
        return ByteString.of(out.toByteArray());
    }
}
