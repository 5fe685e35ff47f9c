package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Observation;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import java.math.BigInteger;
import java.util.Optional;

/// The events that Chord nodes report.
public sealed interface ChordObservation extends Observation {

    /// The pointers of a member have changed.
    record Linked(Peer self, Optional<Peer> predecessor, ImmutableList<Peer> successors) implements ChordObservation {}

    /// A member has left, or failed without notice.
    record Left(Peer self) implements ChordObservation {}

    /// A member of a classroom ring has updated all finger tables: the next node may join.
    record Joined(Peer self) implements ChordObservation {}

    record NotJoined(Peer self, String reason) implements ChordObservation {}

    /// The fingers of a member have changed: other members, the closest first.
    record Fingers(Peer self, ImmutableList<Peer> fingers) implements ChordObservation {}

    /// A lookup has ended.
    ///
    /// @param owner the member that owns the identifier; empty: the lookup failed
    /// @param path the other members that were asked and answered, without the owner
    /// @param timeouts how many of the members that were asked did not answer
    record LookedUp(Peer self, BigInteger id, Optional<Peer> owner, ImmutableList<Peer> path, int timeouts)
            implements ChordObservation {

        /// How many other members were asked, the owner not counted.
        public int hops() {
            return path.size();
        }

        /// How many other members were asked, the owner counted.
        public int hopsWithOwner() {
            return hops() + (owner.isPresent() && !owner.get().equals(self) ? 1 : 0);
        }

        /// The member that started the lookup, the members that it asked, and the owner.
        public ImmutableList<Peer> route() {
            ImmutableList.Builder<Peer> route =
                    ImmutableList.<Peer>builder().add(self).addAll(path);
            owner.filter(found -> !found.equals(Iterables.getLast(path, self))).ifPresent(route::add);
            return route.build();
        }
    }

    /// A member holds an entry, its own or a copy.
    record Stored(Peer self, BigInteger id) implements ChordObservation {}

    /// A member has changed an entry whose identifier it knows with several keys. It now holds values for this many of
    /// them.
    record IdentifierShared(Peer self, BigInteger id, int keys) implements ChordObservation {}

    /// A member no longer holds an entry.
    record Dropped(Peer self, BigInteger id) implements ChordObservation {}

    /// A client's request has ended.
    ///
    /// @param request such as `get`
    /// @param key the key, or the first of several
    /// @param keys how many keys it had
    record Answered(String request, String key, int keys, Performed answer) implements ChordObservation {

        public static Answered of(Action action, Performed answer) {
            return switch (action) {
                case Action.Put put ->
                    new Answered(
                            "put", put.entries().getFirst().key(), put.entries().size(), answer);
                case Action.Get get -> new Answered("get", get.key(), 1, answer);
                case Action.Remove remove -> new Answered("remove", remove.key(), 1, answer);
                case Action.Lookup lookup -> new Answered("lookup", lookup.key(), 1, answer);
            };
        }
    }

    /// Reports how many of a client's keys have been answered.
    record Progress(int answered, int failed, int keys) implements ChordObservation {}

    /// A client's node does not answer, or no other node can reach this one.
    record Unreachable(String reason) implements ChordObservation {}
}
