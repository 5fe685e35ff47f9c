package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.codec.Transport;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/// How nodes and clients of a ring identify each other and exchange messages.
public record WireFormat(
        @Param(
                value = "message format, either dsim's own or the format that the course used in a fall quarter",
                byDefault = "dsim")
        Dialect dialect,

        @Param(
                value = "number of bits in an identifier; dsim's own dialect uses 160",
                absent = "as-the-dialect",
                min = "3",
                max = "160",
                shared = true)
        OptionalInt bits,

        @Param(
                value = "ports of the ring's nodes, for a dialect whose messages contain no addresses",
                absent = "as-the-dialect")
        Optional<ImmutableList<Integer>> ports,

        @Param(value = "transport of the messages", byDefault = "datagram", shared = true)
        Transport.Kind transport) {

    /// Whether the nodes are published ones of the course.
    public boolean isOfCourse() {
        return dialect != Dialect.DSIM;
    }

    /// Warns that the course's dialect mixes up keys, and names two of the given keys that collide. Empty in dsim's own
    /// dialect.
    public String collisionWarning(Collection<String> keys) {
        if (!isOfCourse()) {
            return "";
        }
        String rule = "This dialect sends no keys, so keys with the same identifier share one value";
        Map<BigInteger, String> byId = new HashMap<>();
        for (String key : keys) {
            String other = byId.put(space().hash(key), key);
            if (other != null && !other.equals(key)) {
                return rule + ", as '" + other + "' and '" + key + "' do.";
            }
        }
        return rule + ".";
    }

    public IdSpace space() {
        return new IdSpace(bits.orElse(dialect.bits));
    }

    public Peer peer(Address address) {
        return new Peer(space().hash(dialect.nodeName(address.host(), address.port())), address);
    }

    /// The ports that nodes may have; empty: any.
    public ImmutableList<Integer> allowedPorts() {
        return ports.orElse(dialect.ports);
    }

    /// The member with an identifier, if one of the ports leads to it.
    public Optional<Peer> peer(BigInteger id) {
        return allowedPorts().stream()
                .map(port -> peer(Address.of("127.0.0.1", port)))
                .filter(peer -> peer.id().equals(id))
                .findFirst();
    }
}
