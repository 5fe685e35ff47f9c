package dsim.scenarios.live.judge;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.network.DropReason;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.live.plan.ThisMachine;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Whom the nodes of a [Placement] have called and heard in other processes. This depends only on events, so a replay
/// finds the same.
final class RemoteTraffic implements TraceSink {

    private static final int CALLERS_MAX = 8;
    private static final String START_OTHERS =
            "Start the other processes with the same scenario, --nodes, --seed and addresses. Start servers first, because a client may try only once";

    private record Expected(Address receiver, Class<?> type) {}

    private final Placement placement;
    private final Mismatches mismatches;

    /// Whether the local nodes need another process even if they call nobody.
    private final boolean needsPeers;

    /// The real addresses of all nodes by their simulated ones.
    private final ImmutableMap<Address, Address> known;

    private final Set<Address> called = new HashSet<>();
    private final Set<Address> heard = new HashSet<>();

    /// The hosts of senders without a listed address. Many protocols on TCP do not say which node calls.
    private final Set<String> callers = new TreeSet<>();

    /// The messages on their way between local nodes. Their senders may be unnamed too, but are no other process.
    private final Multiset<Expected> expected = HashMultiset.create();

    private Optional<DisconnectCause.Kind> obstacle = Optional.empty();
    private boolean hasUnread;
    private boolean wasTurnedAway;
    private boolean hasFittingCaller;

    RemoteTraffic(Placement placement, ImmutableMap<Address, Address> known, Mismatches mismatches, boolean hasServer) {
        this.mismatches = mismatches;
        this.needsPeers = !hasServer && !known.keySet().stream().allMatch(placement::runs);
        this.placement = placement;
        this.known = known;
    }

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case SEND -> onSent(event);
            case DELIVER -> onDelivered(event);
            case DISCONNECT -> onDisconnected(event);
            case DROP -> onDropped(event);
            default -> {}
        }
    }

    private boolean isRemote(Address node) {
        return known.containsKey(node) && !placement.runs(node);
    }

    private void onSent(TraceEvent event) {
        if (isRemote(event.peer())) {
            called.add(event.peer());
        } else if (placement.runs(event.peer())) {
            expected.add(new Expected(event.peer(), event.subject().getClass()));
        }
    }

    private void onDelivered(TraceEvent event) {
        if (isRemote(event.peer())) {
            heard.add(event.peer());
            return;
        }
        boolean isLocal =
                expected.remove(new Expected(event.node(), event.subject().getClass())) || placement.runs(event.peer());
        hasFittingCaller |= !isLocal && mismatches.fits(event.peer());
        if (!isLocal && callers.size() < CALLERS_MAX) {
            String address = event.peer().host();
            callers.add(address.substring(0, address.lastIndexOf(':')));
        }
    }

    private void onDisconnected(TraceEvent event) {
        if (isRemote(event.peer())) {
            called.add(event.peer());
            wasTurnedAway |= ImmutableSet.of(DisconnectReason.REFUSED, DisconnectReason.RESET, DisconnectReason.CLOSED)
                    .contains(event.subject());
            event.disconnectCause().ifPresent(cause -> obstacle = Optional.of(cause.kind()));
        }
    }

    private void onDropped(TraceEvent event) {
        hasUnread |= event.reason().equals(DropReason.MALFORMED.toString());
        if (event.reason().equals(DropReason.CUT.toString())) {
            obstacle = Optional.of(DisconnectCause.Kind.NO_ROUTE);
        }
    }

    /// Whether the local nodes need other processes, and have heard no process of the same run.
    boolean isIsolated() {
        return (needsPeers || !called.isEmpty()) && heard.stream().noneMatch(mismatches::fits) && !hasFittingCaller;
    }

    /// Whether anything but silence points to a mistake. Silence is normal while the other processes have not started.
    boolean hasSymptom() {
        return !heard.isEmpty() || !callers.isEmpty() || hasUnread || obstacle.isPresent();
    }

    /// Says that nobody was heard, without a full stop.
    String silence() {
        String calls = called.isEmpty() ? "" : " called " + String.join(", ", names(called)) + ", but";
        return placement.names() + calls + " heard nobody";
    }

    /// The isolation and its likely cause, without the last full stop.
    String isolation() {
        if (!heard.isEmpty() || !callers.isEmpty()) {
            return placement.names()
                    + " heard only processes with other nodes or identities. Start all processes with the same --nodes, --seed and addresses";
        }
        return silence() + ". " + likelyCause();
    }

    private String likelyCause() {
        List<Address> listed =
                known.values().stream().filter(address -> address.port() != 0).toList();
        long onLoopback = listed.stream().filter(ThisMachine::has).count();
        if (hasUnread) {
            return "Messages have arrived that dsim cannot read, so check that all processes run the same scenario and the same code";
        } else if (onLoopback == listed.size()) {
            return "Probably the others were not running, or had nothing to send yet. " + START_OTHERS
                    + ". On several machines, list their IP addresses instead of 127.0.0.1";
        } else if (onLoopback > 0) {
            return "Some nodes have a loopback address such as 127.0.0.1, which other machines cannot reach. List the IP addresses of all machines";
        }
        return obstacle.map(DisconnectCause.Kind::advice)
                .orElse((wasTurnedAway
                                ? "A connection was refused or ended, so the other process had probably not started yet, or has stopped. "
                                : "Either nobody was listening yet, or a firewall blocks the ports. ")
                        + START_OTHERS);
    }

    /// Says who was heard.
    String sentence() {
        List<String> senders = new ArrayList<>(names(heard));
        if (!callers.isEmpty()) {
            senders.add("unnamed callers at " + String.join(" and ", callers));
        }
        List<String> silent = names(Sets.difference(called, heard));
        return placement.names() + " heard " + (senders.isEmpty() ? "no other process" : String.join(", ", senders))
                + (silent.isEmpty() || heard.isEmpty() || !callers.isEmpty()
                        ? "."
                        : ", but got no message from " + String.join(", ", silent) + ".");
    }

    ImmutableMap<String, Object> json() {
        return ImmutableMap.of(
                "only",
                placement.local().asList(),
                "called",
                names(called),
                "heard",
                names(heard),
                "callers",
                ImmutableList.copyOf(callers));
    }

    private List<String> names(Set<Address> nodes) {
        return known.keySet().stream()
                .filter(nodes::contains)
                .map(Address::host)
                .toList();
    }
}
