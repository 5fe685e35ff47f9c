package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveModeDefinition;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Endpoint;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.workspace.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides where the nodes of a live mode listen.
///
/// Some commands have special rules:
///
/// - Commands that must tell other programs their address announce the local IP address from which they reach the
///   server, even if they listen at 0.0.0.0.
/// - Nodes of Chord and Berkeley refuse to listen at 0.0.0.0, and use the first IP address of a host name.
/// - The members that a Group Coordinator Daemon starts listen on 127.0.0.1, or at the daemon's IP address if it
///   accepts any host.
/// - A BitTorrent peer listens on loopback, unless the command line names a tracker or an address to listen at.
///
/// @param endpoints the remote endpoints on the command line
record ListenAddresses<C extends Record>(
        Console console,
        AlgorithmDefinition<C, ?, ?> algorithm,
        LiveModeDefinition<C, ?, ?> mode,
        C config,
        ImmutableList<Address> endpoints) {

    /// The flag with which a server lets its other nodes share its IP address.
    private static final String ANY_HOST = "any-host";

    /// Java opens a socket at this address for both IPv4 and IPv6, as far as the machine has them.
    private static final String EVERY_INTERFACE = "0.0.0.0";

    /// Whether the messages of an algorithm name their sender by its IP address, with which the nodes compare others.
    static <C extends Record> boolean needsIps(AlgorithmDefinition<C, ?, ?> algorithm, C config) {
        return algorithm.transport(config) instanceof RecordTransport;
    }

    /// The address of the first node: by default one at which the remote endpoints can reach it.
    ///
    /// @param option the name of the option, for error messages
    /// @param listen its value, `[HOST:]PORT`
    /// @throws UsageException if the protocol cannot use the address
    Address first(String option, String listen) {
        Address given = Endpoint.toListen(option, listen);
        boolean isOpen = listen.indexOf(':') < 0 || (mode.isAnnouncingAddress() && Endpoint.isEveryInterface(given));
        Address first = isOpen ? Address.of(defaultHost(), given.port()) : Endpoint.withIp(given);
        if (first.host().indexOf(':') >= 0) {
            objectToIpv6(first);
        }
        if (needsIps(algorithm, config)) {
            requireOneInterface(first);
        }
        return first;
    }

    private String defaultHost() {
        return needsSeveralInterfaces() ? EVERY_INTERFACE : hostTowardsEndpoints();
    }

    private void objectToIpv6(Address address) {
        String problem = "the protocol of '" + mode.word() + "' has no room for IPv6 addresses: use IPv4";
        if (mode.isIpv4Only()) {
            throw new UsageException(problem);
        } else if (mode.servesIpv4Peers() && !Endpoint.isEveryInterface(address)) {
            console.report(problem);
        }
    }

    /// All datagrams leave through one socket, but the members of a pool may need different local addresses, such as
    /// IPv4 and IPv6.
    private boolean needsSeveralInterfaces() {
        if (algorithm.transport(config).kind() != Transport.Kind.DATAGRAM) {
            return false;
        }
        long localAddresses = mode.addressLists().values().stream()
                .flatMap(list -> list.apply(config).stream())
                .flatMap(member -> Endpoint.ownHostTowards(member).stream())
                .distinct()
                .count();
        return localAddresses > 1;
    }

    /// Without a route, the run takes place all the same, and reports that it has no result.
    private String hostTowardsEndpoints() {
        for (Address endpoint : endpoints) {
            Optional<String> host = Endpoint.ownHostTowards(endpoint);
            if (host.isPresent()) {
                return host.get();
            }
            console.report(Endpoint.noRoute(endpoint));
        }
        return Endpoint.LOOPBACK;
    }

    private static void requireOneInterface(Address address) {
        if (Endpoint.isEveryInterface(address)) {
            throw new UsageException(address + ": use the IP address of one interface, such as " + Endpoint.LOOPBACK);
        }
    }

    /// A plan in which the first node of the main group listens at an address, and the others at free ports.
    LivePlan plan(LivePlan plan, Scenario scenario, Group main, Address first) {
        boolean isShared = mode.isSharingHost(config) && scenario.groups().size() > 1;
        List<String> missing = new ArrayList<>();
        if (!isShared
                && !first.host().equals(Endpoint.LOOPBACK)
                && !first.host().equals("::1")
                && mode.aliases().stream().anyMatch(alias -> alias.name().equals(ANY_HOST))) {
            missing.add("add --" + ANY_HOST);
        }
        if (Endpoint.isEveryInterface(first) && (isShared || !missing.isEmpty())) {
            missing.add("give --listen the IP address of one interface");
        }
        if (scenario.groups().size() > 1 && !missing.isEmpty()) {
            console.report("only " + main.addresses().getFirst().host() + " listens at " + first.host()
                    + ": for other machines to reach all nodes, " + String.join(", and ", missing));
        }
        LivePlan listening = plan;
        for (Group group : isShared && !Endpoint.isEveryInterface(first) ? scenario.groups() : List.of(main)) {
            for (Address node : group.addresses()) {
                listening = listening.listening(node.host(), Address.of(first.host(), 0));
            }
        }
        return listening.listening(main.addresses().getFirst().host(), first);
    }
}
