package dsim.scenarios.catalogue;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.clocks.protocol.ClockObservation;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdObservation;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.RumourId;
import dsim.algorithms.gossip.protocol.lab.LabObservation;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.algorithms.torrent.protocol.TransferObservation;
import dsim.algorithms.uppercase.UppercaseObservation;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes the goal of each lab from the events of a run, without any check of its scenario.
final class LabGoals implements TraceSink {

    /// Whether a lab has reached its goal, and the names and numbers that its answer has to contain.
    record Goal(boolean isReached, List<String> facts) {}

    /// The observations and the crashes, in their order.
    private final List<TraceEvent> observations = new ArrayList<>();

    private final Set<String> running = new TreeSet<>();
    private long gossipCopies;

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case START -> running.add(event.node().host());
            case CRASH -> {
                running.remove(event.node().host());
                observations.add(event.copy());
            }
            case OBSERVATION -> observations.add(event.copy());
            case DELIVER -> gossipCopies += event.subject() instanceof LabMessage.Gossip ? 1 : 0;
            default -> {}
        }
    }

    private Stream<TraceEvent> events(Class<?> type) {
        return observations.stream().filter(event -> type.isInstance(event.subject()));
    }

    private <T> List<T> all(Class<T> type) {
        return events(type).map(event -> type.cast(event.subject())).toList();
    }

    private Set<String> nodesWith(Class<?> type) {
        return events(type).map(event -> event.node().host()).collect(Collectors.toSet());
    }

    /// Some client prints its text in capitals. The scenario loses the other client's datagram on purpose.
    Goal uppercase() {
        List<String> answers = all(UppercaseObservation.Answered.class).stream()
                .map(UppercaseObservation.Answered::text)
                .toList();
        return new Goal(!answers.isEmpty(), answers);
    }

    Goal greetings() {
        int listed = all(GcdObservation.ListReceived.class).stream()
                .mapToInt(list -> list.members().size())
                .sum();
        int answers = all(GcdObservation.MemberAnswered.class).size();
        return new Goal(
                answers > 0
                        && answers + all(GcdObservation.MemberUnreachable.class).size() == listed,
                listed == 0 ? List.of() : List.of(listed + " members", answers + " answer"));
    }

    /// All running candidates follow the same running leader.
    Goal election() {
        Map<String, ProcessId> leaders = new HashMap<>();
        Map<ProcessId, String> names = new HashMap<>();
        for (TraceEvent event : observations) {
            if (event.subject() instanceof ElectionObservation.BecameLeader won) {
                leaders.put(event.node().host(), won.self());
                names.put(won.self(), event.node().host());
            } else if (event.subject() instanceof ElectionObservation.AcceptedLeader accepted) {
                leaders.put(event.node().host(), accepted.leader());
            }
        }
        List<String> followed = running.stream()
                .filter(node -> !node.equals("gcd"))
                .map(node -> names.getOrDefault(leaders.get(node), ""))
                .distinct()
                .toList();
        boolean isAgreed = followed.size() == 1 && running.containsAll(followed);
        return new Goal(isAgreed, isAgreed ? followed : List.of());
    }

    /// Every detector finds that 100 dollars become 100 / 1.1 × 0.9 × 1.25 = 102.27 dollars.
    Goal arbitrage() {
        boolean isFound = nodesWith(ArbitrageObservation.CycleFound.class)
                .equals(nodesWith(ArbitrageObservation.SubscriptionSent.class));
        return new Goal(isFound, isFound ? List.of("102.27") : List.of());
    }

    /// Both values are read, and all running nodes are in the ring. The SHA-1 hash of "apple" ends with the byte 64.
    Goal chord() {
        List<String> values = all(ChordObservation.Answered.class).stream()
                .flatMap(request -> request.answer().value().stream())
                .flatMap(cells -> cells.values().stream())
                .sorted()
                .toList();
        boolean isRead = values.equals(List.of("green", "red"))
                && nodesWith(ChordObservation.Linked.class).containsAll(running);
        return new Goal(isRead, isRead ? List.of("apple (64)") : List.of());
    }

    /// Each client has its block, and a peer rejects a tampered version. The target of the test chain begins with
    /// 7fffff.
    Goal bitcoin() {
        boolean isRejected =
                nodesWith(ClientObservation.Fetched.class).equals(nodesWith(ClientObservation.Connecting.class))
                        && !all(PeerObservation.BlockRejected.class).isEmpty();
        return new Goal(isRejected, isRejected ? List.of("7fffff") : List.of());
    }

    /// Each running peer has every message since its last join. The seeds remove all dead peers, and only peers that
    /// have crashed.
    Goal gossip() {
        SetMultimap<String, RumourId> missing = HashMultimap.create();
        Set<String> joined = new HashSet<>();
        Set<String> crashed = new HashSet<>();
        for (TraceEvent event : observations) {
            String peer = event.node().host();
            if (event.subject() instanceof GossipObservation.Joined) {
                joined.add(peer);
            } else if (event.kind() == TraceEvent.Kind.CRASH && joined.remove(peer)) {
                crashed.add(peer);
                missing.removeAll(peer);
            } else if (event.subject() instanceof GossipObservation.Originated said) {
                joined.stream()
                        .filter(other -> running.contains(other) && !other.equals(peer))
                        .forEach(other -> missing.put(other, said.rumour()));
            } else if (event.subject() instanceof LabObservation.GossipReceived heard) {
                missing.remove(peer, heard.rumour());
            }
        }
        Set<String> removed = all(GossipObservation.Removed.class).stream()
                .map(each -> each.peer().address().host())
                .collect(Collectors.toSet());
        int received = all(LabObservation.GossipReceived.class).size();
        boolean isReached = received > 0
                && missing.isEmpty()
                && crashed.containsAll(removed)
                && removed.containsAll(Sets.difference(crashed, running));
        return new Goal(
                isReached, isReached ? List.of(Numbers.counted(gossipCopies - received, "duplicate")) : List.of());
    }

    /// All running clocks but the time server's were corrected, and end within a second. The answer names a clock that
    /// was left out.
    Goal clocks() {
        Map<String, Long> offsets = new HashMap<>();
        events(ClockObservation.ClockRead.class)
                .forEach(event -> offsets.put(
                        event.node().host(),
                        Duration.between(TraceEvent.EPOCH, ((ClockObservation.ClockRead) event.subject()).clock())
                                        .toNanos()
                                - event.timeNanos()));
        offsets.keySet().retainAll(running);
        List<String> uncorrected = Sets.difference(running, nodesWith(ClockObservation.Corrected.class)).stream()
                .filter(node -> !node.matches("server|master"))
                .toList();
        return new Goal(
                uncorrected.isEmpty() && Collections.max(offsets.values()) - Collections.min(offsets.values()) <= 1e9,
                uncorrected);
    }

    /// Every running node that lacked the file has received it.
    Goal distribution() {
        List<String> downloaders =
                running.stream().filter(node -> node.matches("(peer|client).*")).toList();
        long clients = nodesWith(TransferObservation.Completed.class).stream()
                .filter(node -> node.startsWith("client"))
                .count();
        return new Goal(
                nodesWith(TransferObservation.Completed.class).containsAll(downloaders), List.of(clients + " of "));
    }
}
