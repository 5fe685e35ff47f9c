package dsim.live.control;

import dsim.actor.Address;
import dsim.actor.ByteString;

/**
 * How far a host has got with another program. It explains why no message of that program has arrived.
 *
 * @param bytes the beginning of what the program has sent; after its first message, the beginning of the latest bytes
 * @param atNanos when the conversation began, or when bytes last arrived
 * @param isClosed whether the latest connection has ended
 */
public record Conversation(Address peer, Stage stage, ByteString bytes, long atNanos, boolean isClosed) {

    /** The largest number of bytes that are kept. */
    public static final int BYTES_MAX = 100;

    /** The last step that has succeeded. */
    public enum Stage {
        /** A node has tried to connect, and the program has neither accepted nor refused. */
        CONNECTING,
        /** The program has accepted a connection, but no message has arrived. */
        ACCEPTED,
        /** The program has connected to a node, but no message has arrived. */
        CALLED,
        /** A message or a datagram has arrived. */
        HEARD
    }
}
