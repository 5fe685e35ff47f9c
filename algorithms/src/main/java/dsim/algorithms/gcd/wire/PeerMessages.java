package dsim.algorithms.gcd.wire;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.Announcing;
import dsim.algorithms.gcd.protocol.Answering;
import dsim.algorithms.gcd.protocol.Asking;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.algorithms.gcd.protocol.GroupMessage.Coordinator;
import dsim.algorithms.gcd.protocol.GroupMessage.Election;
import dsim.algorithms.gcd.protocol.GroupMessage.Hello;
import dsim.algorithms.gcd.protocol.GroupMessage.Ok;
import dsim.algorithms.gcd.protocol.GroupMessage.Probe;
import dsim.algorithms.gcd.protocol.MessageFormat;
import dsim.algorithms.pickle.Pickled;
import dsim.algorithms.pickle.Pickled.None;
import dsim.algorithms.pickle.Pickled.Text;
import dsim.algorithms.pickle.PythonText;
import dsim.codec.MalformedMessageException;
import java.util.Optional;

/// Decodes messages between members of lab 2, in the verbs of all terms and the shapes of all published programs.
final class PeerMessages {

    private static final ImmutableList<String> ELECTION = ImmutableList.of("ELECTION", "ELECT");
    private static final ImmutableList<String> OK = ImmutableList.of("OK", "OKAY", "GOT_IT");
    private static final ImmutableList<String> COORDINATOR =
            ImmutableList.of("COORDINATOR", "COORDINATE", "I_AM_LEADER");
    private static final ImmutableList<String> PROBE = ImmutableList.of("PROBE");
    private static final int SHOWN = 60;

    /// The parts of a message.
    ///
    /// @param from the sender, if it is a part of its own
    /// @param isTriple whether an identity is between the verb and the data
    private record Parts(
            String verb, Optional<Pickled> data, Optional<ProcessId> from, Optional<ProcessId> to, boolean isTriple) {

        boolean hasVerb(ImmutableList<String> published, String own) {
            return published.contains(verb) || verb.equals(own);
        }
    }

    private PeerMessages() {}

    /// A request.
    ///
    /// @throws MalformedMessageException if the value is none
    static GroupMessage question(Pickled value, MessageFormat format) throws MalformedMessageException {
        Optional<Parts> split = parts(value).filter(PeerMessages::isUnderstood);
        if (split.isPresent()) {
            Parts parts = split.get();
            if (parts.hasVerb(ELECTION, format.election())) {
                return election(parts);
            } else if (parts.hasVerb(COORDINATOR, format.coordinator())) {
                return coordinator(parts);
            } else if (parts.hasVerb(PROBE, format.probe())) {
                return new Probe();
            } else if (parts.hasVerb(OK, format.ok())) {
                return ok(parts);
            } else if (format.isHello(value)) {
                return new Hello();
            }
        }
        String shown = PythonText.repr(value);
        throw new MalformedMessageException(
                "not an election message: " + (shown.length() > SHOWN ? shown.substring(0, SHOWN) + "..." : shown));
    }

    /// Whether the data, if any, is an identity, an address or a list of members.
    private static boolean isUnderstood(Parts parts) {
        return parts.data()
                .filter(data -> !(data instanceof Pickled.Dict)
                        && GroupValues.id(data).isEmpty()
                        && GroupValues.address(data).isEmpty()
                        && wrappedId(parts).isEmpty()
                        && GroupValues.members(data).isEmpty())
                .isEmpty();
    }

    /// An answer to an election or a probe, if it is one.
    static Optional<Ok> ok(Pickled value, MessageFormat format) {
        return parts(value).filter(parts -> parts.hasVerb(OK, format.ok())).map(PeerMessages::ok);
    }

    static Optional<String> verb(Pickled value) {
        return parts(value).map(Parts::verb);
    }

    /// The shape of an answer to an election.
    static Optional<Answering> answering(Pickled value) {
        return parts(value).map(parts -> switch (asking(parts)) {
            case BARE -> value instanceof Text ? Answering.TEXT : Answering.NOTHING;
            case IDENTITY, TRIPLE -> Answering.IDENTITY;
            case WRAPPED -> Answering.WRAPPED;
            case MEMBERS, ADDRESSED -> Answering.MEMBERS;
        });
    }

    /// Splits `'V'`, `('V',)`, `('V', data)`, `('V', id, data)` and `(('V', data), (id, id))`.
    private static Optional<Parts> parts(Pickled value) {
        if (value instanceof Text text) {
            return Optional.of(new Parts(text.value(), Optional.empty(), Optional.empty(), Optional.empty(), false));
        }
        ImmutableList<Pickled> items = GroupValues.items(value).orElse(ImmutableList.of());
        if (items.isEmpty() || items.size() > 3) {
            return Optional.empty();
        } else if (items.get(0) instanceof Text verb) {
            boolean isTriple = items.size() == 3;
            return Optional.of(new Parts(
                    verb.value(),
                    items.size() > 1 ? present(items.getLast()) : Optional.empty(),
                    isTriple ? GroupValues.id(items.get(1)) : Optional.empty(),
                    Optional.empty(),
                    isTriple));
        }
        return items.size() == 2 ? addressed(items.get(0), items.get(1)) : Optional.empty();
    }

    private static Optional<Pickled> present(Pickled value) {
        return value instanceof None ? Optional.empty() : Optional.of(value);
    }

    private static Optional<Parts> addressed(Pickled inner, Pickled ids) {
        ImmutableList<Pickled> parts = GroupValues.pair(inner).orElse(ImmutableList.of());
        ImmutableList<Pickled> parties = GroupValues.pair(ids).orElse(ImmutableList.of());
        return parts.isEmpty() || parties.isEmpty() || !(parts.get(0) instanceof Text verb)
                ? Optional.empty()
                : Optional.of(new Parts(
                        verb.value(),
                        present(parts.get(1)),
                        GroupValues.id(parties.get(0)),
                        GroupValues.id(parties.get(1)),
                        false));
    }

    private static Election election(Parts parts) {
        return new Election(sender(parts), parts.to(), members(parts), Optional.of(asking(parts)));
    }

    private static Asking asking(Parts parts) {
        if (parts.isTriple()) {
            return Asking.TRIPLE;
        } else if (parts.from().isPresent()) {
            return Asking.ADDRESSED;
        } else if (parts.data().flatMap(GroupValues::id).isPresent()) {
            return Asking.IDENTITY;
        } else if (wrappedId(parts).isPresent()) {
            return Asking.WRAPPED;
        }
        return parts.data().isPresent() ? Asking.MEMBERS : Asking.BARE;
    }

    private static Announcing announcing(Parts parts) {
        return switch (asking(parts)) {
            case TRIPLE ->
                parts.data().flatMap(GroupValues::address).isPresent() ? Announcing.TRIPLE : Announcing.IDENTITY;
            case ADDRESSED -> Announcing.ADDRESSED;
            case IDENTITY -> Announcing.IDENTITY;
            case WRAPPED -> Announcing.WRAPPED;
            case MEMBERS -> members(parts).size() == 1 ? Announcing.LEADER : Announcing.MEMBERS;
            case BARE -> Announcing.BARE;
        };
    }

    private static Ok ok(Parts parts) {
        return new Ok(sender(parts), members(parts), Optional.empty());
    }

    /// The leader is the sender, an identity, or the only listed member.
    private static Coordinator coordinator(Parts parts) {
        Optional<ProcessId> id = sender(parts);
        ImmutableMap<ProcessId, Address> members = members(parts);
        Optional<Address> address = parts.isTriple() ? parts.data().flatMap(GroupValues::address) : Optional.empty();
        if (id.isPresent() && address.isPresent()) {
            members = ImmutableMap.of(id.get(), address.get());
        } else if (id.isEmpty() && members.size() == 1) {
            id = Optional.of(members.keySet().iterator().next());
        }
        return new Coordinator(id, parts.to(), members, Optional.of(announcing(parts)));
    }

    /// `(id, members)`, or `(id, None)`.
    private static Optional<ProcessId> wrappedId(Parts parts) {
        return parts.data().flatMap(GroupValues::pair).flatMap(pair -> GroupValues.id(pair.getFirst()));
    }

    private static Optional<ProcessId> sender(Parts parts) {
        return parts.from().or(() -> parts.data().flatMap(GroupValues::id)).or(() -> wrappedId(parts));
    }

    private static ImmutableMap<ProcessId, Address> members(Parts parts) {
        return parts.data()
                .map(data -> wrappedId(parts).isPresent()
                                && GroupValues.pair(data).orElseThrow().get(1) instanceof Pickled.Dict dict
                        ? GroupValues.members(dict)
                        : GroupValues.members(data))
                .orElse(ImmutableMap.of());
    }
}
