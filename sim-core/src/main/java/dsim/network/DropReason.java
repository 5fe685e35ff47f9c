package dsim.network;

import com.google.common.base.Ascii;

/// Why a message, or a copy of it, does not arrive. The network determines the first three, the host the others.
public enum DropReason {

    /// The link or a fault has lost it.
    LOSS,

    /// A cut or partition has dropped it.
    CUT,

    /// The message would have to wait too long for bandwidth, or the receive buffer of a program is full.
    QUEUE_FULL,

    /// The receiver is down.
    DOWN,

    /// No node has that address.
    NO_SUCH_NODE,

    /// The message exceeds the size limit.
    OVERSIZE,

    /// The bytes are not a message of the protocol.
    MALFORMED,

    /// The receiver has closed the connection.
    CLOSED;

    private final String text = Ascii.toLowerCase(name()).replace('_', '-');

    /// The notation of traces.
    @Override
    public String toString() {
        return text;
    }
}
