package dsim.sim.socket;

import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;

/// An event of a socket. Addresses are IP addresses with ports.
public sealed interface SocketEvent {

    /// The number of the socket on its node.
    int socket();

    /// A listening socket has a new connection, whose number is negative.
    record Accepted(int socket, int listener, Address local, Address remote) implements SocketEvent {}

    /// The peer has answered the connection request.
    record Connected(int socket) implements SocketEvent {}

    /// A datagram, or the next bytes of a connection.
    record Received(int socket, Address from, Address to, ByteString bytes) implements SocketEvent {}

    /// A send buffer that was full has room for so many bytes.
    record Writable(int socket, int room) implements SocketEvent {}

    /// The peer sends nothing more. It may still receive.
    record EndOfStream(int socket) implements SocketEvent {}

    /// A datagram has found its port closed.
    record Unreachable(int socket) implements SocketEvent {}

    /// A connection has failed.
    ///
    /// @param peer the other node, if there is one; else the address that was tried
    record Failed(int socket, Address peer, DisconnectReason reason) implements SocketEvent {}
}
