package dsim.algorithms.gossip.history;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.ListReported;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.check.Measurement;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Compares the lists of the running seeds with the overlay. A seed reports its list some time after the last change,
/// so the comparison is meaningful when the network is at rest.
///
/// An entry refers to the incarnation of a peer that last registered with that seed. A peer that restarted and
/// registered elsewhere may still be listed in its earlier incarnation, because seeds do not communicate: such an entry
/// is a ghost, like the entry of a peer that is down.
public final class SeedLists implements StateSink {

    private final Overlay overlay;
    private final Map<Address, SeedState> seeds = new LinkedHashMap<>();

    private final Set<Address> peers = new LinkedHashSet<>();

    private static final class SeedState {
        private ImmutableList<PeerEntry> list = ImmutableList.of();
        private final Map<Address, PeerId> registered = new HashMap<>();

        /// The position of each peer in the list.
        private Map<Address, Integer> positions = ImmutableMap.of();

        /// The positions of the entries with a wrong degree.
        private final BitSet wrong = new BitSet();
    }

    record WrongEntry(Address seed, PeerEntry entry, int degree) {}

    /// The result of comparing all lists with the overlay.
    ///
    /// @param entries entries of live peers, in the incarnation that registered with the seed
    /// @param wrong the number of these with a wrong degree
    /// @param ghosts all other entries
    /// @param degreeSum the sum of the listed degrees, each peer once; twice the number of links if all is correct
    record Comparison(long entries, long wrong, long ghosts, long degreeSum) {}

    /// Compares with an overlay.
    ///
    /// @param overlay receives the events before this object does
    public SeedLists(Overlay overlay) {
        this.overlay = overlay;
        overlay.onChange(peer -> seeds.values().forEach(seed -> check(seed, peer)));
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            if (event.subject() instanceof ListReported book) {
                onList(seed(event.node()), book.peers());
            } else if (event.subject() instanceof Registered registered) {
                seed(event.node()).registered.put(registered.peer().address(), registered.peer());
                check(seed(event.node()), registered.peer().address());
            } else if (event.subject() instanceof Joined) {
                peers.add(event.node());
            }
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            peers.remove(event.node());
            Optional.ofNullable(seeds.get(event.node())).ifPresent(seed -> onList(seed, ImmutableList.of()));
        }
    }

    private SeedState seed(Address node) {
        return seeds.computeIfAbsent(node, _ -> new SeedState());
    }

    private void onList(SeedState seed, ImmutableList<PeerEntry> list) {
        seed.list = list;
        seed.positions = Maps.uniqueIndex(
                ContiguousSet.closedOpen(0, list.size()),
                position -> list.get(position).address());
        seed.wrong.clear();
        list.forEach(entry -> check(seed, entry.address()));
    }

    private void check(SeedState seed, Address peer) {
        Integer position = seed.positions.get(peer);
        if (position != null) {
            seed.wrong.set(
                    position, overlay.degree(peer) != seed.list.get(position).degree() && !isGhost(seed, peer));
        }
    }

    private boolean isGhost(SeedState seed, Address listed) {
        PeerId peer = seed.registered.get(listed);
        return peer == null || !overlay.isMember(peer);
    }

    /// The last entry with a wrong degree.
    Optional<WrongEntry> example() {
        Optional<WrongEntry> example = Optional.empty();
        for (Map.Entry<Address, SeedState> seed : seeds.entrySet()) {
            if (!seed.getValue().wrong.isEmpty()) {
                PeerEntry entry = seed.getValue().list.get(seed.getValue().wrong.length() - 1);
                example = Optional.of(new WrongEntry(seed.getKey(), entry, overlay.degree(entry.address())));
            }
        }
        return example;
    }

    /// The running peers that are in the list of no running seed.
    ImmutableList<Address> unlisted() {
        return peers.stream()
                .filter(peer -> seeds.values().stream().noneMatch(seed -> seed.positions.containsKey(peer)))
                .collect(ImmutableList.toImmutableList());
    }

    boolean isReported() {
        return seeds.values().stream().anyMatch(seed -> !seed.list.isEmpty());
    }

    Comparison compare() {
        long entries = 0;
        long wrong = 0;
        long ghosts = 0;
        Map<Address, Integer> degrees = new LinkedHashMap<>();
        for (SeedState seed : seeds.values()) {
            wrong += seed.wrong.cardinality();
            for (PeerEntry listed : seed.list) {
                if (isGhost(seed, listed.address())) {
                    ghosts++;
                } else {
                    entries++;
                    degrees.put(listed.address(), listed.degree());
                }
            }
        }
        long sum = degrees.values().stream().mapToLong(Integer::longValue).sum();
        return new Comparison(entries, wrong, ghosts, sum);
    }

    public Measurement wrongDegrees() {
        Comparison now = compare();
        if (now.entries() == 0) {
            return Measurement.NONE;
        }
        return Measurement.of(
                        now.entries(),
                        (double) now.wrong(),
                        ImmutableMap.of(
                                "listings", (double) now.entries(),
                                "wrong", (double) now.wrong(),
                                "ghosts", (double) now.ghosts(),
                                "degree-sum", (double) now.degreeSum()))
                .without(unlisted());
    }
}
