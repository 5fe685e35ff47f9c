package dsim.scenarios.live.judge;

import com.google.common.base.Joiner;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Table;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.OppositeOrders.OrderAgrees;
import dsim.algorithms.election.protocol.OppositeOrders.OrderDiffers;
import dsim.algorithms.election.protocol.Strangers.IdentitiesAgree;
import dsim.algorithms.election.protocol.Strangers.IdentitiesDiffer;
import dsim.network.DropReason;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.live.plan.ThisMachine;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Warns if the processes of a scenario do not fit together, and names the likely cause. A warning has no final full
/// stop.
///
/// A process warns at once about an unlisted sender, an unknown identity or unreadable messages. Elections ignore such
/// messages. In Bully and the ring, it also names a process with the other `--order`. Bully notices that process only
/// in the next election.
final class Mismatches implements TraceSink {

    private static final int SHOWN_MAX = 3;

    private enum Symptom {
        LOOPBACK,
        OTHER_IP_VERSION,
        NEEDS_IPV4,
        UNLISTED_SENDER,
        OTHER_IDENTITIES,
        OTHER_ORDER,
        UNREADABLE
    }

    private final ImmutableMap<Address, Address> known;

    /// Whether every message of this scenario comes from a listed address. Clients, and many protocols on TCP, use
    /// other ports.
    private final boolean areSendersListed;

    private final boolean usesDatagrams;

    private final Table<Symptom, Address, String> warnings = HashBasedTable.create();
    private final Set<Address> withOtherIdentities = new HashSet<>();
    private Consumer<String> output = _ -> {};

    /// Checks the addresses at once, and the messages as they arrive.
    ///
    /// @param known the real addresses of the nodes by their simulated ones
    Mismatches(Placement placement, Scenario scenario, ImmutableMap<Address, Address> known) {
        this.known = known;
        this.usesDatagrams = !scenario.groups().stream().allMatch(LivePlan::usesTcp);
        this.areSendersListed = scenario.groups().stream().allMatch(Mismatches::sendsFromListedAddress);
        Map<Address, Address> listening = Maps.filterValues(known, address -> address.port() != 0);
        Maps.filterKeys(listening, placement::runs).forEach((node, own) -> checkAddress(node, own, listening.values()));
        scenario.groups().stream().filter(Mismatches::needsIpv4).forEach(this::checkIpv4);
    }

    private static boolean needsIpv4(Group group) {
        return group.algorithm().liveModes().stream().anyMatch(mode -> mode.isIpv4Only());
    }

    private void checkIpv4(Group group) {
        group.addresses().stream()
                .filter(node -> isIpv6(known.getOrDefault(node, node)))
                .findFirst()
                .ifPresent(node -> warn(
                        Symptom.NEEDS_IPV4,
                        node,
                        node.host() + " has an IPv6 address, for which the protocol of '"
                                + group.algorithm().name() + "' has no room. Use IPv4 in the file of addresses"));
    }

    private static boolean sendsFromListedAddress(Group group) {
        return LivePlan.listens(group)
                && (!LivePlan.usesTcp(group) || group.program().transport().carriesSender());
    }

    private void checkAddress(Address node, Address own, Collection<Address> all) {
        if (ThisMachine.has(own) && !all.stream().allMatch(ThisMachine::has)) {
            warn(
                    Symptom.LOOPBACK,
                    node,
                    node.host() + " listens at the loopback address " + own.host()
                            + ", which nodes on other machines cannot reach. A machine's own name often resolves to loopback, so write its IP address in the file of addresses");
        } else if (usesDatagrams && all.stream().anyMatch(other -> isIpv6(other) != isIpv6(own))) {
            warn(
                    Symptom.OTHER_IP_VERSION,
                    node,
                    node.host()
                            + " cannot send datagrams to all nodes, because the file of addresses mixes IPv4 and IPv6. Use one IP version for all nodes");
        }
    }

    private static boolean isIpv6(Address address) {
        return address.host().contains(":");
    }

    /// Passes on the warnings so far, and each further warning when it arises.
    void warnTo(Consumer<String> receiver) {
        output = receiver;
        warnings.values().forEach(receiver);
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER && areSendersListed && !known.containsKey(event.peer())) {
            warn(
                    Symptom.UNLISTED_SENDER,
                    event.peer(),
                    event.peer().host()
                            + " sends messages, but is not in the file of addresses. That process probably has another --nodes, or another file");
        } else if (event.kind() == TraceEvent.Kind.DROP && event.reason().equals(DropReason.MALFORMED.toString())) {
            warn(
                    Symptom.UNREADABLE,
                    event.node(),
                    event.node().host()
                            + " sends messages that this process cannot read. It probably runs another scenario, or other code");
        } else if (event.subject() instanceof IdentitiesDiffer differ) {
            withOtherIdentities.add(differ.sender());
            warnings.remove(Symptom.OTHER_ORDER, differ.sender()); // other identities explain another ranking
            String named = Joiner.on(", ").join(Iterables.limit(differ.named(), SHOWN_MAX));
            warn(
                    Symptom.OTHER_IDENTITIES,
                    differ.sender(),
                    differ.sender().host() + " uses an unknown identity, so its message about " + named
                            + " was ignored. The two processes probably differ in --seed or --nodes");
        } else if (event.subject() instanceof IdentitiesAgree agree) {
            withOtherIdentities.remove(agree.sender());
        } else if (event.subject() instanceof OrderDiffers differs && !withOtherIdentities.contains(differs.member())) {
            warn(Symptom.OTHER_ORDER, differs.member(), otherOrder(differs));
        } else if (event.subject() instanceof OrderAgrees agrees) {
            warnings.remove(Symptom.OTHER_ORDER, agrees.member());
        }
    }

    private static String otherOrder(OrderDiffers differs) {
        boolean isLargest = differs.own() == IdOrder.LARGEST;
        return differs.member().host()
                + " ranks the nodes differently, so the processes cannot agree on a leader. It probably runs with --order "
                + (isLargest ? "smallest" : "largest") + ", while this process lets the "
                + (isLargest ? "largest" : "smallest")
                + " identity win. Start all processes with the same options and seed";
    }

    private void warn(Symptom symptom, Address node, String warning) {
        Map<Address, String> similar = warnings.row(symptom);
        if (similar.size() < SHOWN_MAX && similar.putIfAbsent(node, warning) == null) {
            output.accept(warning);
        }
    }

    /// Whether a sender may belong to the same run, as far as its messages show.
    boolean fits(Address sender) {
        return (known.containsKey(sender) || !areSendersListed) && !withOtherIdentities.contains(sender);
    }

    ImmutableList<String> warnings() {
        return ImmutableList.copyOf(warnings.values());
    }
}
