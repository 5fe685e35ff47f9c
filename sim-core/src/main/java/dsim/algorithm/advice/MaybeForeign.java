package dsim.algorithm.advice;

import dsim.actor.ByteString;
import java.util.Optional;

/// A message by which a codec hands bytes that it cannot read to its actor. A live command shows these bytes to the
/// user.
public interface MaybeForeign {

    /// The bytes, if they seem to belong to another protocol. A message that has not kept them returns zero bytes, and
    /// the command then shows what last arrived on the connection.
    Optional<ByteString> foreignBytes();
}
