package dsim.sim.socket;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.random.Mix;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The name service of a run. An address is derived from its name, so that removing a node does not change the others.
final class NameTable {

    private final Map<String, String> addresses = new LinkedHashMap<>();
    private final Map<String, Host> owners = new LinkedHashMap<>();

    NameTable() {
        addresses.put("localhost", Ipv4.LOOPBACK);
    }

    /// Registers names of one machine, and returns their address: the first that is among them or known, or a new one.
    String register(List<String> names) {
        String ip = names.stream()
                .flatMap(name -> resolve(name).stream())
                .findFirst()
                .orElseGet(() -> unused(names.getFirst()));
        names.forEach(name -> addresses.putIfAbsent(Ascii.toLowerCase(name), ip));
        return ip;
    }

    private String unused(String name) {
        long hash = Address.of(name, 0).key();
        while (addresses.containsValue(Ipv4.of(hash))) {
            hash = Mix.finish(hash + 1);
        }
        return Ipv4.of(hash);
    }

    void assign(String ip, Host host) {
        owners.putIfAbsent(ip, host);
    }

    Optional<String> resolve(String name) {
        return Ipv4.isAddress(name) ? Optional.of(name) : Optional.ofNullable(addresses.get(Ascii.toLowerCase(name)));
    }

    ImmutableMap<String, String> addresses() {
        return ImmutableMap.copyOf(addresses);
    }

    /// The first node that has an address.
    Optional<Host> owner(String ip) {
        return Optional.ofNullable(owners.get(ip));
    }
}
