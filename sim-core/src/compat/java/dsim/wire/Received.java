package dsim.wire;

import dsim.actor.Address;
import java.util.Optional;

/** @deprecated use {@link dsim.codec.Decoded} */
@Deprecated(since = "0.2.0")
public record Received<M>(Optional<Address> from, M message) {}
