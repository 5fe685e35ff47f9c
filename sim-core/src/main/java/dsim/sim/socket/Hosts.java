package dsim.sim.socket;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.codec.Transport;
import dsim.random.Rng;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The nodes of a run with what their sockets share: names, ports and the kernel.
public final class Hosts {

    /// How long it takes to learn that no node has an address.
    static final long LOCAL_NANOS = 100_000;

    final Kernel kernel;
    final NameTable names = new NameTable();
    final PortTable ports = new PortTable();
    final StrayDatagrams strays = new StrayDatagrams();
    private final Map<String, Host> byNode = new LinkedHashMap<>();

    public Hosts(Kernel kernel) {
        this.kernel = kernel;
    }

    /// Adds a node.
    ///
    /// @param aliases see [HostPlan#names]
    /// @param random chooses its ephemeral ports
    public Host add(Address node, ImmutableList<String> aliases, Rng random) {
        ImmutableSet.Builder<String> ips = ImmutableSet.builder();
        if (!aliases.isEmpty()) {
            ips.add(names.register(aliases));
        }
        aliases.stream().filter(Ipv4::isAddress).forEach(ips::add);
        ips.add(names.register(ImmutableList.of(node.host())));
        Host host = new Host(this, node, aliases, ips.build().asList(), random);
        ips.build().forEach(ip -> names.assign(ip, host));
        byNode.put(node.host(), host);
        return host;
    }

    Optional<Host> ofNode(String name) {
        return Optional.ofNullable(byNode.get(name));
    }

    /// The node to which a packet for an address travels.
    Optional<Host> route(Host from, Transport.Kind kind, Address to) {
        return ports.route(from, kind, to).or(() -> from.has(to.host()) ? Optional.empty() : names.owner(to.host()));
    }
}
