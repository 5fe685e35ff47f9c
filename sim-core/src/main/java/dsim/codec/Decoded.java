package dsim.codec;

import dsim.actor.Address;
import java.util.Optional;

/// A received message.
///
/// @param from where the sender can be reached, if the frame contains it
/// @param message the message
/// @param <M> the message type
public record Decoded<M>(Optional<Address> from, M message) {}
