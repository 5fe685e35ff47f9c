package dsim.live.control;

import dsim.actor.Address;
import dsim.actor.ByteString;
import java.util.Optional;

/// How far a host has got with another program. It explains why no message of that program has arrived.
///
/// @param bytes the beginning of what the program has sent; after its first message, the beginning of the latest bytes
/// @param atNanos when the conversation began, or when bytes last arrived
/// @param isClosed whether the latest connection has ended
/// @param isCaller whether the program has opened the connection
/// @param isIncomplete whether the codec waits for the rest of these bytes
/// @param refusal why the codec has refused these bytes, if it has
public record Conversation(
        Address peer,
        Stage stage,
        ByteString bytes,
        long atNanos,
        boolean isClosed,
        boolean isCaller,
        boolean isIncomplete,
        Optional<String> refusal) {

    /// The largest number of bytes that are kept.
    public static final int BYTES_MAX = 8192;

    /// A conversation that begins at this stage.
    public Conversation(Address peer, Stage stage, ByteString bytes, long atNanos, boolean isClosed) {
        this(peer, stage, bytes, atNanos, isClosed, stage == Stage.CALLED, false, Optional.empty());
    }

    public Conversation withBytes(ByteString latest, long nanos) {
        return new Conversation(peer, stage, latest, nanos, false, isCaller, false, Optional.empty());
    }

    public Conversation heard() {
        return new Conversation(peer, Stage.HEARD, bytes, atNanos, isClosed, isCaller, isIncomplete, refusal);
    }

    public Conversation closed() {
        return new Conversation(peer, stage, bytes, atNanos, true, isCaller, isIncomplete, refusal);
    }

    public Conversation incomplete(ByteString rest) {
        return new Conversation(peer, stage, rest, atNanos, isClosed, isCaller, true, refusal);
    }

    public Conversation refused(ByteString frame, String reason) {
        return new Conversation(peer, stage, frame, atNanos, isClosed, isCaller, false, Optional.of(reason));
    }

    /// The last step that has succeeded.
    public enum Stage {
        /// A node has tried to connect, and the program has neither accepted nor refused.
        CONNECTING,
        /// The program has accepted a connection, but no message has arrived.
        ACCEPTED,
        /// The program has connected to a node, but no message has arrived.
        CALLED,
        /// A message or a datagram has arrived.
        HEARD
    }
}
