package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Wrapper;
import dsim.codec.Appended;
import dsim.trace.Extended;
import dsim.trace.Routine;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/// Messages between Chord nodes, and from clients.
public sealed interface ChordMessage {

    /// A request or an answer.
    ///
    /// @param to the member that receives it
    /// @param from the member that sends it
    /// @param call the number of the request; an answer has the negative number; 0: no answer is expected
    record Envelope(BigInteger to, Peer from, long call, Body body) implements ChordMessage, Wrapper, Extended {

        /// Addresses any member of a node, if only the address of the node is known.
        public static final BigInteger ANY = BigInteger.ONE.negate();

        @Override
        public Body content() {
            return body;
        }

        /// A removal used to name only an identifier. The digest covers its key with the client's request.
        @Override
        public Envelope earlierForm() {
            return new Envelope(to, from, call, withoutRemovedKeys());
        }

        private Body withoutRemovedKeys() {
            if (body instanceof Body.DeleteKey delete) {
                return new Body.Delete(delete.id());
            } else if (body instanceof Body.Store store) {
                return new Body.Store(withoutRemovedKeys(store.entries()));
            } else if (body instanceof Body.Copy copy) {
                return new Body.Copy(withoutRemovedKeys(copy.entries()));
            } else if (body instanceof Body.Fetched fetched) {
                return new Body.Fetched(fetched.entry().map(Entry::withoutRemovedKey));
            }
            return body;
        }

        private static ImmutableList<Entry> withoutRemovedKeys(List<Entry> entries) {
            return ImmutableList.copyOf(Lists.transform(entries, Entry::withoutRemovedKey));
        }
    }

    /// A client's request without an awaited answer.
    record Request(Action action) implements ChordMessage, Wrapper {

        @Override
        public Action content() {
            return action;
        }
    }

    /// A client's request that the node leave the ring gracefully.
    record Leave() implements ChordMessage {}

    sealed interface Action {

        record Lookup(String key) implements Action {}

        /// To store values in place of the ones before.
        ///
        /// @param entries their identifiers are whole digests
        record Put(ImmutableList<Entry> entries) implements Action {}

        record Get(String key) implements Action {}

        record Remove(String key) implements Action {}
    }

    /// The requests of members and clients, and their answers.
    sealed interface Body {

        record Perform(Action action) implements Body {}

        /// Answers [Perform].
        ///
        /// @param isOk whether the request was carried out
        /// @param value the value, if there is one
        /// @param owner the member that owns the key, or the last of several keys, if it was found
        /// @param path the members that were asked to find it and answered, without the owner
        /// @param timeouts how many members did not answer
        record Performed(
                boolean isOk,
                Optional<ImmutableMap<String, String>> value,
                Optional<Peer> owner,
                ImmutableList<Peer> path,
                int timeouts)
                implements Body {}

        /// Asks for members that are closer to an identifier, or for its owner.
        record FindOwner(BigInteger id) implements Body, Routine {}

        /// Answers [FindOwner].
        ///
        /// @param owners the owner and its successors, if the owner is known
        /// @param closer members that precede the identifier, the closest first
        record Found(ImmutableList<Peer> owners, ImmutableList<Peer> closer) implements Body, Routine {}

        /// Passes a lookup on: the last member answers the first one directly.
        ///
        /// @param path the members that have passed it on, without the origin
        record FindRecursively(BigInteger id, Peer origin, long originCall, ImmutableList<Peer> path)
                implements Body, Routine {}

        record FoundRecursively(ImmutableList<Peer> owners, ImmutableList<Peer> path) implements Body, Routine {}

        /// Asks for the neighbours of a member; also a sign that it is alive.
        record GetNeighbours() implements Body, Routine {}

        record Neighbours(Optional<Peer> predecessor, ImmutableList<Peer> successors) implements Body, Routine {}

        /// The sender may be the predecessor of the receiver.
        record Notify() implements Body, Routine {}

        /// The sender leaves: its neighbours get each other.
        record Leaving(Optional<Peer> predecessor, ImmutableList<Peer> successors) implements Body {}

        /// Stores entries that belong to the receiver, or to a member before it.
        record Store(ImmutableList<Entry> entries) implements Body {}

        record Copy(ImmutableList<Entry> entries) implements Body {}

        record Delete(BigInteger id) implements Body, Removal {
            @Override
            public Entry entry() {
                return Entry.removed(id);
            }
        }

        /// Removes one key in a ring whose identifiers are so short that keys may share them.
        record DeleteKey(BigInteger id, String key) implements Body, Removal, Appended {
            @Override
            public Entry entry() {
                return new Entry(id, key, ImmutableMap.of());
            }
        }

        /// Asks for any entry with an identifier.
        record Fetch(BigInteger id) implements Body {}

        /// Asks for one key, after [Fetch] has returned another key with the same identifier.
        record FetchKey(BigInteger id, String key) implements Body, Appended {}

        record Fetched(Optional<Entry> entry) implements Body {}

        /// The request was carried out.
        record Done() implements Body {}

        /// Asks a member of a classroom ring for its successor.
        record GetSuccessor() implements Body {}

        /// Asks a member of a classroom ring for its predecessor.
        record GetPredecessor() implements Body {}

        /// A newcomer is the predecessor of the receiver.
        record SetPredecessor(Peer newcomer) implements Body {}

        /// Asks a member of a classroom ring to find the owner of an identifier.
        record FindSuccessor(BigInteger id) implements Body {}

        /// Asks a member of a classroom ring for its last finger before an identifier.
        record GetClosestPrecedingFinger(BigInteger id) implements Body {}

        /// A newcomer may be a finger of the receiver, and of the members before it.
        ///
        /// @param finger from 0
        record UpdateFingerTable(Peer newcomer, int finger) implements Body {}

        /// Answers a question for one member.
        record Pointer(Peer peer) implements Body {}
    }
}
