package dsim.wire;

import dsim.actor.Address;
import dsim.codec.Transport;
import dsim.shape.ByteSink;

/** @deprecated use {@link Transport} */
@Deprecated(since = "0.2.0")
public interface Wire<M> {

    enum Kind {
        DATAGRAM,
        STREAM
    }

    Kind kind();

    Codec<M> codec(Address self);

    default boolean carriesSender() {
        return false;
    }

    default int frameLimit() {
        return 1 << 20;
    }

    String name();

    default int longest(Address self) {
        return Integer.MAX_VALUE;
    }

    default int size(Address self, M message) {
        ByteSink frame = new ByteSink();
        codec(self).encode(message, frame);
        return frame.length();
    }

    /** This wire for the current API. */
    default Transport<M> asTransport() {
        return new WireTransport<>(this);
    }
}
