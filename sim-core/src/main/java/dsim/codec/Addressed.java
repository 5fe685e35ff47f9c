package dsim.codec;

import dsim.actor.Address;
import java.util.function.UnaryOperator;

/// A message that passes addresses of nodes on. In the simulator, actors know each other by the names of their nodes. A
/// user's program reads and writes the addresses in such a message as on one real machine, such as `127.0.0.1:61234`.
///
/// An observation may implement this interface too. Checks then see the node of an actor that others know by a host and
/// a port.
///
/// @param <M> the message type
public interface Addressed<M> {

    /// This message with each address replaced.
    M withAddresses(UnaryOperator<Address> replacement);
}
