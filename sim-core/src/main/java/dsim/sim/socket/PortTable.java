package dsim.sim.socket;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dsim.actor.Address;
import dsim.codec.Transport;
import dsim.random.Rng;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The ports of a run. Lab programs are written for several terminals of one machine, so a loopback address, or the
/// sender's own address, leads to whichever node has bound the port.
final class PortTable {

    /// The ephemeral ports of Linux.
    private static final int FIRST_EPHEMERAL = 32768;

    private static final int EPHEMERAL = 61000 - FIRST_EPHEMERAL;

    private record Port(Transport.Kind kind, int number) {}

    private record Destination(Transport.Kind kind, Address address) {}

    /// The latest binding first.
    private final ListMultimap<Port, Binding> bindings =
            MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

    /// Where an address has led last. Packets for a crashed node still travel its links.
    private final Map<Destination, Host> routes = new LinkedHashMap<>();

    /// The nodes that have ever bound each port, the latest first.
    private final ListMultimap<Integer, Host> users =
            MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

    /// A random port that is not bound; empty if there is none.
    OptionalInt free(Transport.Kind kind, Rng random) {
        int first = random.below(EPHEMERAL);
        return IntStream.range(first, first + EPHEMERAL)
                .map(index -> FIRST_EPHEMERAL + index % EPHEMERAL)
                .filter(port -> !bindings.containsKey(new Port(kind, port)))
                .findFirst();
    }

    /// Adds a binding, unless its address is in use.
    boolean add(Binding binding) {
        List<Binding> others = bindings.get(new Port(binding.kind, binding.local.port()));
        if (others.stream().anyMatch(other -> other.excludes(binding))) {
            return false;
        }
        others.addFirst(binding);
        users.remove(binding.local.port(), binding.host);
        users.get(binding.local.port()).addFirst(binding.host);
        if (binding.reuse != Host.Reuse.IMPLICIT) {
            Address address = binding.isWildcard() ? Address.of(Ipv4.LOOPBACK, binding.local.port()) : binding.local;
            routes.put(new Destination(binding.kind, address), binding.host);
        }
        return true;
    }

    /// The candidate that has bound a port last, even if it has closed the socket since.
    Optional<Host> lastUser(int port, Predicate<Host> isCandidate) {
        return users.get(port).stream().filter(isCandidate).findFirst();
    }

    void remove(Binding binding) {
        bindings.remove(new Port(binding.kind, binding.local.port()), binding);
    }

    /// The sockets of all nodes that accept packets for an address.
    Stream<Binding> accepting(Transport.Kind kind, Address to) {
        return bindings.get(new Port(kind, to.port())).stream().filter(binding -> binding.accepts(to.host()));
    }

    /// The socket that takes a packet which has reached a node: if possible, one of the sender's family.
    Optional<Binding> at(Host host, Transport.Kind kind, Address to, Host.Family sender) {
        return accepting(kind, to)
                .filter(binding -> binding.host == host)
                .reduce((first, next) -> !first.serves(sender) && next.serves(sender) ? next : first);
    }

    /// The node that has, or last had, the port of an address.
    Optional<Host> route(Host from, Transport.Kind kind, Address to) {
        List<Host> bound = accepting(kind, to).map(binding -> binding.host).toList();
        boolean isLoopback = Ipv4.isLoopback(to.host());
        Destination destination = new Destination(kind, to);
        bound.stream()
                .filter(host -> isLoopback ? host.sharesMachineWith(from) : host.has(to.host()))
                .findFirst()
                .or(() -> bound.stream()
                        .filter(host -> isLoopback || (from.has(to.host()) && host.sharesMachineWith(from)))
                        .findFirst())
                .ifPresent(host -> routes.put(destination, host));
        return Optional.ofNullable(routes.get(destination));
    }
}
