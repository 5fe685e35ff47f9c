package dsim.live;

import dsim.actor.Address;
import dsim.actor.Role;
import dsim.wire.Wire;
import java.time.Duration;

/** The deprecated methods of {@link LiveHost}. */
public sealed interface DeprecatedHostMethods permits LiveHost {

    /** @deprecated use {@link LiveHost#listen} */
    @Deprecated(since = "0.2.0")
    default Address join(String name, Address listen, Wire<?> wire, Deadlines deadlines) throws EndpointException {
        return host().listen(name, listen, wire.asTransport(), deadlines.current());
    }

    /** @deprecated use {@link LiveHost#connectOnly} */
    @Deprecated(since = "0.2.0")
    default Address joinAsCaller(String name, Wire<?> wire, Deadlines deadlines) {
        return host().connectOnly(name, wire.asTransport(), deadlines.current());
    }

    /** @deprecated use {@link LiveHost#assign} */
    @Deprecated(since = "0.2.0")
    default <M, T> void play(String name, Role<M, T> role, Duration after) {
        host().assign(name, role, after);
    }

    private LiveHost host() {
        return (LiveHost) this;
    }
}
