package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.advice.MaybeForeign;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.pickle.Pickled;
import dsim.algorithms.pickle.PythonText;
import dsim.codec.Addressed;
import dsim.trace.Bookkeeping;
import dsim.trace.Routine;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The messages of a group with a GCD, independent of their dialect.
public sealed interface GroupMessage {

    /// The messages that an election costs, in the words of the textbooks.
    ImmutableMap<Class<?>, String> COUNTED = ImmutableMap.of(
            Election.class, ElectionCost.ELECTION,
            Ok.class, ElectionCost.OK,
            Coordinator.class, ElectionCost.COORDINATOR);

    /// Messages to and from the GCD, and those between elections.
    ImmutableMap<Class<?>, String> OTHERS = ImmutableMap.of(
            Join.class, "JOIN", Members.class, "MEMBERS", Probe.class, "PROBE", ProbeAnswer.class, "PROBE-ANSWER");

    /// Asks a GCD for the addresses of all members (lab 1).
    record ListRequest() implements GroupMessage {}

    /// Registers a member at a GCD (lab 2).
    record Join(ProcessId id, Address listener) implements GroupMessage, Addressed<GroupMessage> {
        @Override
        public GroupMessage withAddresses(UnaryOperator<Address> replacement) {
            return new Join(id, replacement.apply(listener));
        }
    }

    /// A request that a GCD or a member refuses; the codec has determined the answer.
    record InvalidRequest(Reply answer) implements GroupMessage, MaybeForeign {
        /// Only a request that is no pickle gets a bare text as its answer.
        @Override
        public Optional<ByteString> foreignBytes() {
            return answer.isPickled() ? Optional.empty() : Optional.of(ByteString.empty());
        }
    }

    record Addresses(ImmutableList<Address> members) implements GroupMessage, Addressed<GroupMessage> {
        @Override
        public GroupMessage withAddresses(UnaryOperator<Address> replacement) {
            return new Addresses(ImmutableList.copyOf(Lists.transform(members, replacement::apply)));
        }
    }

    record Members(ImmutableMap<ProcessId, Address> members) implements GroupMessage, Addressed<GroupMessage> {
        @Override
        public GroupMessage withAddresses(UnaryOperator<Address> replacement) {
            return new Members(replaced(members, replacement));
        }
    }

    /// Any other answer, as Python prints it.
    ///
    /// @param isPickled false: a bare text
    record Reply(String text, boolean isPickled) implements GroupMessage, MaybeForeign, Bookkeeping {

        /// Answers a [question][Election#isQuestionTo] while the member does not know the order itself.
        public static final Reply NOT_READY = new Reply("NOT_READY", true);

        @Override
        public List<String> bookkeepingFields() {
            return isPickled ? List.of("isPickled") : List.of();
        }

        @Override
        public Optional<ByteString> foreignBytes() {
            return isPickled ? Optional.empty() : Optional.of(ByteString.of(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    record Hello() implements GroupMessage {}

    /// Answers a [Hello] by `('OK', text)`.
    record Greeting(String text) implements GroupMessage {

        /// The greeting of the published member.
        public static Greeting to(Address client) {
            Pickled address = Pickled.tuple(Pickled.of(client.host()), Pickled.of(client.port()));
            return new Greeting("Happy to meet you, " + PythonText.repr(address));
        }
    }

    /// Asks a higher member whether it is alive.
    ///
    /// @param from the sender, if the message names it
    /// @param to the receiver, if the message names it
    /// @param members known to the sender, live or dead
    /// @param shape the shape of the message; if empty, the sender's format decides
    record Election(
            Optional<ProcessId> from,
            Optional<ProcessId> to,
            ImmutableMap<ProcessId, Address> members,
            Optional<Asking> shape)
            implements GroupMessage, Addressed<GroupMessage> {
        @Override
        public GroupMessage withAddresses(UnaryOperator<Address> replacement) {
            return new Election(from, to, replaced(members, replacement), shape);
        }

        /// Whether the sender expects the answer on a new connection to its listener.
        boolean callsBack() {
            return shape.filter(Asking::callsBack).isPresent();
        }

        /// Whether this is the question of a new member for the order of the group. Unlike a real ELECTION, a question
        /// may go to a weaker member, and its list leaves out the receiver. Other programs see no difference.
        public boolean isQuestionTo(ProcessId receiver) {
            return !members.isEmpty() && !members.containsKey(receiver);
        }

        /// The sender of a question, which lists itself last.
        ProcessId asker() {
            return from.orElseGet(() -> members.keySet().asList().getLast());
        }
    }

    /// Answers an election from below: the sender takes over.
    ///
    /// @param shape the shape of the message; if empty, the sender's format decides
    record Ok(Optional<ProcessId> from, ImmutableMap<ProcessId, Address> members, Optional<Answering> shape)
            implements GroupMessage, Addressed<GroupMessage> {
        @Override
        public GroupMessage withAddresses(UnaryOperator<Address> replacement) {
            return new Ok(from, replaced(members, replacement), shape);
        }
    }

    /// Announces the new leader to all others.
    ///
    /// @param leader the sender, if the message names it
    /// @param to the receiver, if the message names it
    /// @param members known to the sender
    /// @param shape the shape of the message; if empty, the sender's format decides
    record Coordinator(
            Optional<ProcessId> leader,
            Optional<ProcessId> to,
            ImmutableMap<ProcessId, Address> members,
            Optional<Announcing> shape)
            implements GroupMessage, Addressed<GroupMessage> {
        @Override
        public GroupMessage withAddresses(UnaryOperator<Address> replacement) {
            return new Coordinator(leader, to, replaced(members, replacement), shape);
        }
    }

    /// Asks the leader, or a member above a leader, whether it leads.
    record Probe() implements GroupMessage, Routine {}

    /// Answers a probe. Only a leader sends it.
    record ProbeAnswer() implements GroupMessage, Routine {}

    private static ImmutableMap<ProcessId, Address> replaced(
            ImmutableMap<ProcessId, Address> members, UnaryOperator<Address> replacement) {
        return ImmutableMap.copyOf(Maps.transformValues(members, replacement::apply));
    }
}
