package dsim.trace;

import dsim.actor.Address;
import java.util.Optional;

/// The TCP connection to which an event of a live run belongs. Digests do not cover it.
///
/// @param number identifies the connection. If both ends are nodes of one host, both ends have the same number
/// @param caller the node that has opened the connection, if the event happens at the accepting end and the caller
///     belongs to the same host. The event itself may name only the caller's temporary port
/// @param lateMessage the message in dropped bytes that have arrived after the node had closed the connection
public record Call(long number, Optional<Address> caller, Optional<Object> lateMessage) {

    public Call withLateMessage(Optional<Object> message) {
        return new Call(number, caller, message);
    }
}
