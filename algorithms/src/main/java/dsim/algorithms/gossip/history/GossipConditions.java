package dsim.algorithms.gossip.history;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.GossipObservation.Originated;
import dsim.algorithms.gossip.protocol.GossipPeer;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Observes which conditions of `GossipTheory` a run meets.
public final class GossipConditions implements TraceSink {

    /// Something that has happened in a run, and that some formulas exclude.
    public enum Departure {
        /// A peer has not joined, joined while another one did, or repeated a request.
        IRREGULAR_JOINS,
        /// No message was originated after the last change of the links.
        NO_MESSAGE_ON_FINAL_OVERLAY,
        CRASH,
        /// A node crashed before all peers had joined, and so before they checked their neighbours.
        EARLY_CRASH,
        /// A crash was detected after the restart, which can reveal it early.
        QUICK_RESTART,
        FALSE_DEATH,
        /// A message was dropped for another reason than random loss or a crash.
        OTHER_DROP
    }

    private static final ImmutableSet<Kind> KINDS =
            Sets.immutableEnumSet(Kind.START, Kind.CRASH, Kind.TIMER, Kind.DROP, Kind.OBSERVATION);
    private static final ImmutableSet<String> USUAL_DROPS =
            ImmutableSet.of(DropReason.LOSS.toString(), DropReason.DOWN.toString());

    private final ImmutableSet<Address> peers;
    private final Set<Address> crashed = new HashSet<>();
    private final Set<Address> restarted = new HashSet<>();
    private final Set<Departure> departures = EnumSet.of(Departure.NO_MESSAGE_ON_FINAL_OVERLAY);
    private int started;
    private int joined;

    public GossipConditions(List<Address> peers) {
        this.peers = ImmutableSet.copyOf(peers);
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    @Override
    public void on(TraceEvent event) {
        boolean isGrowing = joined < peers.size();
        switch (event.kind()) {
            case START -> {
                if (crashed.contains(event.node())) {
                    restarted.add(event.node());
                }
                if (peers.contains(event.node())) {
                    note(Departure.IRREGULAR_JOINS, isGrowing && started > joined);
                    started++;
                }
            }
            case CRASH -> {
                crashed.add(event.node());
                note(Departure.CRASH, peers.contains(event.node()));
                note(Departure.EARLY_CRASH, isGrowing);
            }
            case TIMER ->
                note(
                        Departure.IRREGULAR_JOINS,
                        isGrowing
                                && (event.subject() == GossipPeer.Timer.SEED_TIMEOUT
                                        || event.subject() == GossipPeer.Timer.CONNECT_TIMEOUT));
            case DROP -> note(Departure.OTHER_DROP, !USUAL_DROPS.contains(event.reason()));
            default -> onObservation(event.subject());
        }
    }

    private void onObservation(Object observation) {
        if (observation instanceof Joined) {
            joined++;
        } else if (observation instanceof NeighboursAdded) {
            departures.add(Departure.NO_MESSAGE_ON_FINAL_OVERLAY);
        } else if (observation instanceof Originated) {
            departures.remove(Departure.NO_MESSAGE_ON_FINAL_OVERLAY);
        } else if (observation instanceof DeclaredDead death) {
            note(Departure.QUICK_RESTART, restarted.contains(death.neighbour().address()));
            note(Departure.FALSE_DEATH, !crashed.contains(death.neighbour().address()));
        }
    }

    private void note(Departure departure, boolean hasHappened) {
        if (hasHappened) {
            departures.add(departure);
        }
    }

    @Override
    public void onEndOfRun(long endNanos) {
        note(Departure.IRREGULAR_JOINS, joined < peers.size());
    }

    public ImmutableSet<Departure> departures() {
        return Sets.immutableEnumSet(departures);
    }
}
