package dsim.algorithms.gcd.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.actor.Observation;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The events that the nodes of labs 1 and 2 report, apart from elections.
public sealed interface GcdObservation extends Observation {

    record Registered(ProcessId id, Address listener, int members) implements GcdObservation {}

    /// A GCD has removed a member, because the same student or the same listener has joined again.
    record Evicted(ProcessId id) implements GcdObservation {}

    /// A GCD has sent the list of members (lab 1).
    record ListSent(Address client, int members) implements GcdObservation {}

    record RequestRefused(String answer) implements GcdObservation {}

    /// A member has received the list from the GCD (lab 2).
    record MembersReceived(int members) implements GcdObservation {}

    /// A new member has sent its first question to a listed member, to learn the order of the group.
    record OrderAsked(ProcessId member) implements GcdObservation {}

    /// The reaction of a member to the question has shown which identity wins in the group.
    record OrderShown(ProcessId member, IdOrder order) implements GcdObservation {}

    /// A member has answered the question, but neither its ELECTION nor an announcement has followed.
    record OrderNotShown(ProcessId member) implements GcdObservation {}

    /// The GCD has refused the request of a member or client.
    record GcdRefused(String answer) implements GcdObservation {}

    /// The GCD has not answered a member or client.
    record GcdUnreachable(String why) implements GcdObservation {

        /// Whether no connection could be opened. Otherwise, a program may well have taken the request.
        public boolean isAbsent() {
            return Stream.of(DisconnectReason.REFUSED, DisconnectReason.UNRESOLVED, DisconnectReason.TIMED_OUT)
                    .map(GcdObservation::why)
                    .anyMatch(why::equals);
        }
    }

    /// A client has received the list from the GCD (lab 1).
    record ListReceived(ImmutableList<Address> members) implements GcdObservation {}

    /// A member has answered the request of a client (lab 1).
    record GreetingAnswered(Address client, String answer) implements GcdObservation {}

    record MemberAnswered(Address member, String answer) implements GcdObservation {}

    record MemberUnreachable(Address member, String why) implements GcdObservation {}

    /// A client has heard of all members.
    record Finished() implements GcdObservation {}

    record FailureFeigned(Duration length) implements GcdObservation {}

    /// Why a request has no answer, as a clause.
    static String why(DisconnectReason reason, Optional<DisconnectCause> cause) {
        return cause.map(DisconnectCause::description).orElse(why(reason));
    }

    /// Why a request has no answer, if no cause beside the reason is known.
    static String why(DisconnectReason reason) {
        return reason == DisconnectReason.CLOSED
                ? "closed without an answer"
                : reason.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
