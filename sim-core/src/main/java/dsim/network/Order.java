package dsim.network;

/// Whether messages from one node to another may overtake each other.
///
/// Keeping the fifo order takes up to 128 bytes of memory for each pair of nodes with messages in flight.
public enum Order {

    /// Messages arrive in the order of sending, at least 1 ns apart. A duplicate arrives right after its message.
    FIFO,

    /// Messages may overtake each other.
    ANY
}
