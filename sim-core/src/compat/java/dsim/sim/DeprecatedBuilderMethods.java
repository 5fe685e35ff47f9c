package dsim.sim;

import dsim.actor.Address;
import dsim.actor.Role;
import dsim.wire.Wire;
import java.time.Duration;

/** The deprecated methods of {@link Simulation.Builder}. */
public sealed interface DeprecatedBuilderMethods permits Simulation.Builder {

    /** @deprecated use the method that takes a {@link dsim.codec.Transport} */
    @Deprecated(since = "0.2.0")
    default <M, T> Simulation.Builder node(Address address, Role<M, T> role, Wire<M> wire) {
        return builder().node(address, role, wire.asTransport());
    }

    /** @deprecated use the method that takes a {@link dsim.codec.Transport} */
    @Deprecated(since = "0.2.0")
    default <M, T> Simulation.Builder node(
            Address address, Role<M, T> role, Wire<M> wire, NodeClock clock, Duration startAt) {
        return builder().node(address, role, wire.asTransport(), clock, startAt);
    }

    /** @deprecated use {@link Simulation.Builder#ties(TieBreaking)} */
    @Deprecated(since = "0.2.0")
    default Simulation.Builder ties(Ties ties) {
        return builder().ties(TieBreaking.valueOf(ties.name()));
    }

    /** @deprecated use {@link Simulation.Builder#encoding} */
    @Deprecated(since = "0.2.0")
    default Simulation.Builder bytes(Bytes bytes) {
        return builder().encoding(bytes == Bytes.ALWAYS ? Encoding.ALWAYS : Encoding.WHERE_TRANSPORTS_DIFFER);
    }

    private Simulation.Builder builder() {
        return (Simulation.Builder) this;
    }
}
