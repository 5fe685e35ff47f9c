package dsim.live;

import dsim.actor.Address;
import dsim.actor.Role;
import dsim.wire.Wire;
import java.time.Duration;

/** The deprecated methods of {@link LiveReplay}. */
public sealed interface DeprecatedReplayMethods permits LiveReplay {

    /** @deprecated use {@link LiveReplay#add} */
    @Deprecated(since = "0.2.0")
    default void join(String name, Address address, Wire<?> wire, Role<?, ?> role) {
        ((LiveReplay) this).add(name, address, wire.asTransport(), role);
    }

    /** @deprecated use {@link LiveReplay#replay} */
    @Deprecated(since = "0.2.0")
    default Step again(Step step) {
        return ((LiveReplay) this).replay(step);
    }

    /** @deprecated use {@link LiveReplay#summary} */
    @Deprecated(since = "0.2.0")
    default LiveEnd end(LiveEnd.Why why, Duration lasted) {
        return ((LiveReplay) this).summary(LiveSummary.Reason.valueOf(why.name()), lasted);
    }
}
