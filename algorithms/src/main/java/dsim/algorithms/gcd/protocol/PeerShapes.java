package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The message shapes that peers understand: those that they use themselves. A program of the course that gets another
/// one ends the connection. Where nothing is known of a peer, the second shape of the dialect is tried as well.
///
/// For example, with `f24` a winner announces itself in two shapes to a peer whose shape it does not know yet.
final class PeerShapes {

    private final MessageFormat format;
    private final Map<ProcessId, Asking> asking = new LinkedHashMap<>();
    private final Map<ProcessId, Announcing> announcing = new LinkedHashMap<>();

    /// Peers that got the second shape after the first one.
    private final Set<ProcessId> retried = new LinkedHashSet<>();

    PeerShapes(MessageFormat format) {
        this.format = format;
    }

    void onElection(ProcessId peer, Election election) {
        election.shape().ifPresent(shape -> asking.put(peer, shape));
    }

    void onCoordinator(ProcessId peer, Coordinator coordinator) {
        coordinator.shape().ifPresent(shape -> announcing.put(peer, shape));
    }

    /// A peer has answered the latest election message.
    void onAnswer(ProcessId peer) {
        if (retried.contains(peer)) {
            format.otherAsking().ifPresent(shape -> asking.put(peer, shape));
        }
    }

    /// The shape of the first election message to a peer; if empty, this node's format decides.
    Optional<Asking> asking(ProcessId peer) {
        retried.remove(peer);
        return Optional.ofNullable(asking.get(peer));
    }

    /// Whether a peer may answer an election message on a new connection.
    boolean mayCallBack(ProcessId peer) {
        return format.asking(Optional.ofNullable(asking.get(peer))).callsBack();
    }

    /// The shape to try once after a peer has closed the connection without an answer.
    Optional<Asking> otherAsking(ProcessId peer) {
        Optional<Asking> other = format.otherAsking();
        if (other.isEmpty() || asking.containsKey(peer)) {
            return Optional.empty();
        }
        return retried.add(peer) ? other : Optional.empty();
    }

    /// The shapes in which a leader is announced to a peer; for an empty entry, this node's format decides.
    ImmutableList<Optional<Announcing>> announcing(ProcessId peer) {
        Optional<Announcing> known = Optional.ofNullable(announcing.get(peer))
                .or(() -> Optional.ofNullable(asking.get(peer)).flatMap(shape -> shape.announcing));
        Optional<Announcing> other = format.otherAnnouncing();
        return known.isPresent() || other.isEmpty()
                ? ImmutableList.of(known)
                : ImmutableList.of(Optional.empty(), other);
    }
}
