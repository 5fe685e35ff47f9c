package dsim.algorithms.gossip.report;

import dsim.actor.Address;
import dsim.algorithm.local.LocalWarning;
import dsim.algorithms.gossip.protocol.FailureDetection;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Warns if the peers of a process have stood still for so long that their neighbours have probably declared them dead.
/// The lab has no rejoining, so nobody sends to these peers any more.
///
/// A peer that has joined checks its neighbours in every liveness period, so a longer gap between its events means a
/// pause. While a laptop sleeps, the clock of the events may stop too. That pause shows only in the time of day, which
/// the liveness requests contain.
public final class PeerSleep implements LocalWarning {

    private final FailureDetection detection;
    private final Set<Address> joined = new LinkedHashSet<>();
    private final Set<Address> neighbours = new HashSet<>();
    private long lastEventNanos;

    /// By how much the time of day was ahead of the events' clock, at the last liveness request.
    private Optional<Duration> timeOfDayLead = Optional.empty();

    private Optional<String> warning = Optional.empty();

    public PeerSleep(FailureDetection detection) {
        this.detection = detection;
    }

    @Override
    public void on(TraceEvent event) {
        onPause(Duration.ofNanos(event.timeNanos() - lastEventNanos));
        lastEventNanos = event.timeNanos();
        if (event.subject() instanceof GossipObservation.Joined) {
            joined.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            joined.remove(event.node());
        } else if (event.subject() instanceof GossipObservation.NeighboursAdded added) {
            added.neighbours().forEach(peer -> neighbours.add(peer.address()));
        } else if (event.subject() instanceof GossipObservation.DeclaredDead dead) {
            neighbours.remove(dead.neighbour().address());
        } else if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof LivenessRequest request) {
            Duration lead = sinceEpoch(request).minusNanos(event.timeNanos());
            timeOfDayLead.ifPresent(before -> onPause(lead.minus(before)));
            timeOfDayLead = Optional.of(lead);
        }
    }

    private static Duration sinceEpoch(LivenessRequest own) {
        return Duration.ofMillis(new BigDecimal(own.time()).movePointRight(3).longValue());
    }

    private void onPause(Duration pause) {
        boolean isFatal = detection
                .livenessEvery()
                .filter(period -> pause.compareTo(period.multipliedBy(detection.misses())) > 0)
                .isPresent();
        if (isFatal && warning.isEmpty() && !joined.isEmpty() && hasRemoteNeighbour()) {
            String peers = joined.size() == 1 ? "this peer" : "these peers";
            warning = Optional.of(joined.iterator().next().host()
                    + (joined.size() == 1 ? " was" : " and the other peers of this process were")
                    + " paused for about " + Numbers.grouped(pause.toSeconds())
                    + " s, which is more than " + Numbers.counted(detection.misses(), "liveness period")
                    + ". The others have probably dropped " + peers
                    + ". The lab has no rejoining, so start " + peers + " again");
        }
    }

    /// The peers of one process stand still together, so they do not declare each other dead.
    private boolean hasRemoteNeighbour() {
        return !joined.containsAll(neighbours);
    }

    @Override
    public Optional<String> text() {
        return warning;
    }
}
