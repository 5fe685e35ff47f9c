package dsim.algorithms.chord;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithms.chord.history.LookupStatistics;
import dsim.algorithms.chord.history.RingCheck;
import dsim.algorithms.chord.history.RingView;
import dsim.algorithms.chord.protocol.ChordConfig.Rules;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.Stored;
import dsim.algorithms.chord.protocol.Entry;
import dsim.algorithms.chord.protocol.IdSpace;
import dsim.algorithms.chord.protocol.Peer;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rings in the simulator, against the figures of the papers. */
class RingTest {

    private static Duration seconds(double seconds) {
        return Duration.ofMillis((long) (1000 * seconds));
    }

    /** A node with an identifier of three bits. */
    private static Address nodeWithId(int id) {
        return IntStream.range(0, 1000)
                .mapToObj(i -> Address.of("h" + i, 1))
                .filter(node -> new IdSpace(3).hash(node.toString()).intValue() == id)
                .findFirst()
                .orElseThrow();
    }

    private static ImmutableList<Entry> entries(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> Entry.of("key " + i, ImmutableMap.of("value", "v" + i)))
                .collect(ImmutableList.toImmutableList());
    }

    /** Figures 3 and 5 of the paper at SIGCOMM: 0, 1 and 3 form a ring, and 6 joins. Own entries are left out here. */
    @Test
    void updatesAllFingerTablesWhenANodeJoinsInTheClassroom() {
        Map<Integer, List<Integer>> fingers = new TreeMap<>();
        Map<Integer, List<Integer>> before6 = new TreeMap<>();

        new SimulatedRing(
                        ImmutableList.of(nodeWithId(0), nodeWithId(1), nodeWithId(3), nodeWithId(6)),
                        seconds(1),
                        seconds(1),
                        3,
                        1,
                        1,
                        Rules.CLASSROOM)
                .run(seconds(5), event -> {
                    if (event.subject() instanceof Fingers changed) {
                        if (event.timeNanos() < 3e9) {
                            before6.put(changed.self().id().intValue(), ids(changed));
                        }
                        fingers.put(changed.self().id().intValue(), ids(changed));
                    }
                });

        assertEquals(Map.of(0, List.of(1, 3), 1, List.of(3, 0), 3, List.of(0)), before6);
        assertEquals(Map.of(0, List.of(1, 3, 6), 1, List.of(3, 6), 3, List.of(6, 0), 6, List.of(0, 3)), fingers);
    }

    private static List<Integer> ids(Fingers fingers) {
        return fingers.fingers().stream().map(peer -> peer.id().intValue()).toList();
    }

    /** Without copies, the keys of failed nodes are lost, and no others. */
    @Test
    void losesTheKeysOfFailedNodesOnlyWithoutCopies() {
        ImmutableList<Address> nodes = SimulatedRing.nodes(60);
        ImmutableList<Address> victims = nodes.subList(0, 12);
        ImmutableList<Entry> entries = entries(500);
        List<Peer> ring = nodes.stream()
                .map(node -> new Peer(IdSpace.LARGEST.hash(node.toString()), node))
                .sorted(Comparator.comparing(Peer::id))
                .toList();
        long survivors = entries.stream()
                .filter(entry -> !victims.contains(
                        IdSpace.LARGEST.owner(entry.id(), ring).address()))
                .count();

        assertEquals(survivors, found(nodes, victims, entries, 1));
        assertEquals(entries.size(), found(nodes, victims, entries, 6));
    }

    /** How many entries are found some time after nodes have failed. */
    private static long found(
            ImmutableList<Address> nodes, ImmutableList<Address> victims, ImmutableList<Entry> entries, int replicas) {
        SimulatedRing ring = new SimulatedRing(nodes, Duration.ZERO, seconds(1), 160, 8, replicas, Rules.CORRECTED);
        ring.request(seconds(0.5), nodes.get(59), new Action.Put(entries));
        ring.crash(seconds(2), victims);
        entries.forEach(entry -> ring.request(seconds(15), nodes.get(59), new Action.Get(entry.key())));
        long[] found = {0};

        ring.run(seconds(20), event -> {
            if (event.subject() instanceof Answered answered
                    && answered.answer().value().isPresent()) {
                found[0]++;
            }
        });

        return found[0];
    }

    /** Two successors have failed unnoticed: others take the copies instead. */
    @Test
    void acknowledgesEntriesOnceAllReplicasAreStored() {
        int replicas = 3;
        ImmutableList<Address> nodes = SimulatedRing.nodes(12);
        SimulatedRing ring = new SimulatedRing(nodes, Duration.ZERO, seconds(3600), 160, 8, replicas, Rules.CORRECTED);
        ring.crash(seconds(0.1), nodes.subList(0, 3));
        ImmutableList<Entry> entries = entries(40);
        entries.forEach(entry -> ring.request(seconds(0.2), nodes.get(11), new Action.Put(ImmutableList.of(entry))));
        Multiset<BigInteger> stored = HashMultiset.create();
        Map<String, Integer> copies = new TreeMap<>();

        ring.run(seconds(20), event -> {
            if (event.subject() instanceof Stored copy) {
                stored.add(copy.id());
            } else if (event.subject() instanceof Answered answered
                    && answered.answer().isOk()) {
                copies.put(answered.key(), stored.count(IdSpace.LARGEST.hash(answered.key())));
            }
        });

        assertEquals(entries.stream().collect(Collectors.toMap(Entry::key, entry -> replicas)), copies);
    }

    @Test
    void reintegratesAPartitionedMember() {
        ImmutableList<Address> nodes = SimulatedRing.nodes(4);
        SimulatedRing ring = new SimulatedRing(nodes, Duration.ZERO, seconds(1), 160, 3, 3, Rules.CORRECTED);
        ring.cutOff(seconds(5), seconds(20), nodes.get(0), nodes.subList(1, 4));
        RingView view = new RingView();
        RingCheck separate = new RingCheck(view, RingCheck::separateRings);
        RingCheck ordered = new RingCheck(view, RingCheck::orderedRing);
        boolean[] wasSeparate = {false};

        ring.run(seconds(40), event -> {
            view.on(event);
            wasSeparate[0] |= separate.holds();
        });

        assertTrue(wasSeparate[0], separate.explanation());
        assertTrue(ordered.holds(), ordered.explanation());
    }

    /** The number of keys of a node is geometric: of 100 nodes one has 4.6 times the mean. */
    @Tag("proof")
    @Test
    void spreadsKeysGeometrically() {
        int nodes = 2000;
        RingView load = new RingView();
        TraceEvent event = new TraceEvent();
        Address node = Address.of("n", 1);
        List<Peer> ring = IntStream.range(0, nodes)
                .mapToObj(i -> new Peer(IdSpace.LARGEST.hash("n" + i), node))
                .sorted(Comparator.comparing(Peer::id))
                .toList();
        for (Peer member : ring) {
            load.on(event.set(
                    TraceEvent.Kind.OBSERVATION, 0, node, new Linked(member, Optional.empty(), ImmutableList.of())));
        }
        for (Entry entry : entries(50 * nodes)) {
            Peer owner = IdSpace.LARGEST.owner(entry.id(), ring);
            load.on(event.set(TraceEvent.Kind.OBSERVATION, 0, node, new Stored(owner, entry.id())));
        }

        assertEquals(50, load.load().value().orElseThrow(), 1e-9);
        assertEquals(StrictMath.log(100), load.load().parts().get("p99") / 50, 0.5);
    }

    /** Section 6.4 of the ToN paper: 1000 nodes with 20 successors, half of them fail at once: 5 hops, 5 timeouts. */
    @Test
    void findsEveryOwnerAfterHalfOfTheNodesHaveFailed() {
        ImmutableList<Address> nodes = SimulatedRing.nodes(1000);
        SimulatedRing ring = new SimulatedRing(nodes, Duration.ZERO, seconds(3600), 32, 20, 1, Rules.CORRECTED);
        ring.crash(seconds(0.1), nodes.subList(500, 1000));
        for (int i = 0; i < 300; i++) {
            ring.request(seconds(0.2), nodes.get(i), new Action.Lookup("key " + i));
        }
        RingView view = new RingView();
        LookupStatistics lookups = new LookupStatistics(view);

        ring.run(seconds(30), event -> {
            view.on(event);
            lookups.on(event);
        });

        assertTrue(lookups.allRight().holds(), lookups.allRight().explanation());
        assertEquals(5, lookups.pathLength().parts().get("with-owner"), 0.7);
        assertEquals(5, lookups.timeouts().value().orElseThrow(), 0.7);
    }
}
