package dsim.algorithms.election.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.election.history.Occasion.Kind;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionRestarted;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.ElectionObservation.Withdrew;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Follows the members of a run, to tell why one of them starts an election.
final class Occasions implements TraceSink {

    private final Map<ProcessId, Address> nodes = new HashMap<>();
    private final Set<Address> members = new HashSet<>();

    /// The leader that each node has accepted last.
    private final Map<Address, ProcessId> leaders = new HashMap<>();

    /// The nodes that are down, or that have not known a leader since they joined.
    private final Map<Address, Occasion> unsettled = new HashMap<>();

    private final Set<Address> paused = new HashSet<>();
    private final Partitions partitions = new Partitions();
    private final HeldUpMessages heldUp = new HeldUpMessages(partitions);

    /// The nodes that a partition has separated from their leader, and that have not heard from a leader since.
    private final Set<Address> cutOff = new HashSet<>();

    /// The last return of a node since an election last began.
    private Optional<Occasion> lastReturn = Optional.empty();

    /// Whether a partition has ended, and has left the nodes divided ever since.
    private boolean isHealing;

    /// Whether the running handler reacts to a request of the workload.
    private boolean isRequested;

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        partitions.onPartsOfFault(parts);
    }

    @Override
    public void on(TraceEvent event) {
        heldUp.on(event);
        Address node = event.node();
        switch (event.kind()) {
            case CRASH -> {
                paused.remove(node);
                unsettled.put(node, occasion(Kind.CRASH, node));
            }
            case PAUSE -> paused.add(node);
            case RESUME -> {
                paused.remove(node);
                lastReturn = Optional.of(occasion(Kind.RESUMPTION, node));
            }
            case FAULT, FAULT_END -> {
                partitions.on(event);
                isHealing |= Partitions.endsOne(event) && isDivided();
            }
            case ACTION -> isRequested = true;
            case START, TIMER, DISCONNECT -> isRequested = false;
            case SEND -> {
                if (partitions.separate(node, event.peer())) {
                    onCut(node, event.peer());
                }
            }
            case DROP -> {
                if (event.reason().equals(DropReason.CUT.toString())) {
                    onCut(node, event.peer());
                }
            }
            case DELIVER -> {
                isRequested = false;
                if (cutOff.contains(node) && follows(node, event.peer())) {
                    cutOff.remove(node);
                }
            }
            case OBSERVATION -> onObservation(node, event.subject());
            default -> {}
        }
    }

    private void onCut(Address sender, Address receiver) {
        if (follows(sender, receiver)) {
            cutOff.add(sender);
        } else if (follows(receiver, sender)) {
            cutOff.add(receiver);
        }
    }

    private boolean follows(Address node, Address leader) {
        return Objects.equals(leader, nodes.get(leaders.get(node)));
    }

    private void onObservation(Address node, Object subject) {
        if (!(subject instanceof ElectionObservation observation)) {
            return;
        }
        switch (observation) {
            case Joined joined -> onJoined(node, joined);
            case Withdrew _ -> unsettled.put(node, occasion(Kind.WITHDRAWAL, node));
            case BecameLeader became -> settle(node, became.self());
            case AcceptedLeader accepted -> settle(node, accepted.leader());
            case LeaderLost _, ElectionStarted _, ElectionRestarted _ -> {} // reactions to an occasion
        }
    }

    private void onJoined(Address node, Joined joined) {
        nodes.put(joined.self(), node);
        if (members.add(node)) {
            unsettled.put(node, occasion(leaders.isEmpty() ? Kind.START : Kind.JOIN, node));
        } else {
            lastReturn = Optional.of(occasion(Kind.RESTART, node));
            unsettled.put(node, lastReturn.get());
        }
    }

    private void settle(Address node, ProcessId leader) {
        unsettled.remove(node);
        cutOff.remove(node);
        leaders.put(node, leader);
        isHealing = isHealing && isDivided();
    }

    /// Whether the settled nodes have different leaders, or some have not heard from their leader since a cut.
    private boolean isDivided() {
        Set<Address> settled = Sets.difference(leaders.keySet(), unsettled.keySet());
        return settled.stream().anyMatch(cutOff::contains)
                || settled.stream().map(leaders::get).distinct().count() > 1;
    }

    /// Tells why a node misses its leader or starts an election in an event.
    ///
    /// @param isForStranger whether the node reacts to a message of another program
    Occasion explain(TraceEvent event, boolean isForStranger) {
        boolean hasLateMessage = heldUp.explainElectionOf(event.node());
        boolean missesLeader = event.subject() instanceof LeaderLost;
        Optional<Occasion> returned = missesLeader ? Optional.empty() : lastReturn;
        lastReturn = Optional.empty();
        Address node = event.node();
        Address leader = nodes.get(leaders.get(node));
        if (unsettled.containsKey(node)) {
            return unsettled.get(node);
        } else if (leader == null) {
            return occasion(missesLeader ? Kind.SILENCE : Kind.OTHER_PROGRAM, node);
        } else if (unsettled.containsKey(leader)) {
            return unsettled.get(leader);
        } else if (paused.contains(leader)) {
            return occasion(Kind.PAUSE, leader);
        } else if (missesLeader && (cutOff.contains(node) || partitions.separate(node, leader))) {
            return occasion(Kind.PARTITION, leader);
        } else if (isForStranger) {
            return occasion(Kind.OTHER_PROGRAM, node);
        } else if (isRequested) {
            return occasion(Kind.REQUEST, node);
        } else if (isHealing) {
            return returned.orElse(occasion(Kind.HEALING, leader));
        } else if (missesLeader) {
            return occasion(Kind.FALSE_ALARM, leader);
        } else if (hasLateMessage) {
            return returned.orElse(occasion(Kind.HEALING, leader));
        }
        return returned.orElse(occasion(Kind.UNKNOWN, node));
    }

    /// The crash, withdrawal or pause that keeps a node from leading, if there is one.
    Optional<Occasion> failureOf(Address node) {
        return paused.contains(node)
                ? Optional.of(occasion(Kind.PAUSE, node))
                : Optional.ofNullable(unsettled.get(node)).filter(Occasion::isFailure);
    }

    private static Occasion occasion(Kind kind, Address node) {
        return new Occasion(kind, node.host());
    }
}
