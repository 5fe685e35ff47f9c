package dsim.live;

/// The sending side of a connection. The node is notified of errors later, by the end of the connection.
interface OutboundChannel {

    /// Sends bytes as soon as the connection is open.
    void write(byte[] bytes);

    /// Closes the connection after everything written before.
    void finish();

    void reset();
}
