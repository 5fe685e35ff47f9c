package dsim.live;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.codec.Codec;
import dsim.trace.Call;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A node's side of a stream connection, with the received bytes of an incomplete message.
final class Connection {

    private static final byte[] NOTHING = {};

    /// An empty buffer of at most this size is kept.
    private static final int KEPT_BUFFER_MAX = 1 << 16;

    enum State {
        OPEN,
        /// The peer has closed its side, and may wait for an answer.
        HALF_CLOSED,
        /// This side has ended. The actor is not notified of anything more.
        OVER
    }

    final int number;
    final boolean isAccepted;
    final Codec<Object> codec;

    /// The peer's socket; on a connection that this node opens, the address it connects to.
    final Address socket;

    /// The connection as trace events know it; empty in the replay of a recording that lacks local ports.
    final Optional<Call> call;

    /// The address by which the actor knows the peer.
    Address peer;

    /// The address under which sends find this connection.
    Address key;

    /// The number of the timer that fires when the connection is open, if the actor has asked for one.
    OptionalLong openTimer = OptionalLong.empty();

    State state = State.OPEN;
    boolean hasReceived;

    /// Whether the bytes received so far end with a whole message.
    boolean isAtMessageStart = true;

    /// Whether something was sent after the peer had closed its side: the peer may have closed the other side as well.
    boolean isAnsweredLate;

    private @Nullable OutboundChannel outbound;

    /// The unread bytes: `unread[unreadFrom..unreadTo)`.
    private byte[] unread = NOTHING;

    private int unreadFrom;
    private int unreadTo;

    /// Whether [#append] returned a view of [#unread].
    private boolean isReadingUnread;

    Connection(int number, boolean isAccepted, Address socket, Codec<Object> codec, Optional<Call> call) {
        this.number = number;
        this.isAccepted = isAccepted;
        this.socket = socket;
        this.peer = socket;
        this.key = socket;
        this.codec = codec;
        this.call = call;
    }

    void setOutbound(OutboundChannel channel) {
        outbound = channel;
    }

    OutboundChannel outbound() {
        return Objects.requireNonNull(outbound, "a connection without a channel");
    }

    boolean isOver() {
        return state == State.OVER;
    }

    /// Returns the unread bytes followed by the received ones. Pass the bytes that remain after reading to [#keep].
    ByteBuffer append(ByteBuffer received) {
        isReadingUnread = unreadFrom < unreadTo;
        if (!isReadingUnread) {
            return received;
        }
        int added = received.remaining();
        reserve(added);
        received.get(unread, unreadTo, added);
        unreadTo += added;
        return ByteBuffer.wrap(unread, unreadFrom, unreadTo - unreadFrom).slice();
    }

    private void reserve(int added) {
        int size = unreadTo - unreadFrom;
        if (unreadTo + added > unread.length) {
            byte[] target = size + added > unread.length ? new byte[Math.max(2 * unread.length, size + added)] : unread;
            System.arraycopy(unread, unreadFrom, target, 0, size);
            unread = target;
            unreadFrom = 0;
            unreadTo = size;
        }
    }

    /// Keeps the bytes that [#append] returned and that were not read.
    void keep(ByteBuffer remaining) {
        if (isReadingUnread) {
            unreadFrom = unreadTo - remaining.remaining();
        } else {
            unreadTo = remaining.remaining();
            unreadFrom = 0;
            unread = unreadTo > unread.length ? new byte[unreadTo] : unread;
            remaining.get(unread, 0, unreadTo);
        }
        if (unreadFrom == unreadTo && unread.length > KEPT_BUFFER_MAX) {
            unread = NOTHING;
            unreadFrom = 0;
            unreadTo = 0;
        }
    }

    int unreadSize() {
        return unreadTo - unreadFrom;
    }

    ByteString firstUnread(int atMost) {
        return ByteString.of(unread, unreadFrom, Math.min(atMost, unreadSize()));
    }

    byte[] unread() {
        return Arrays.copyOfRange(unread, unreadFrom, unreadTo);
    }
}
