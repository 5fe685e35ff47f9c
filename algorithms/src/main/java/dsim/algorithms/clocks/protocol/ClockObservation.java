package dsim.algorithms.clocks.protocol;

import dsim.actor.Address;
import dsim.actor.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The readings and changes that nodes report about their clocks.
public sealed interface ClockObservation extends Observation {

    /// A reading of the node's clock, and how close the node claims to be to another clock.
    record ClockRead(Instant clock, Optional<Claim> claim) implements ClockObservation {}

    /// A node's own account of its clock: at most this far from the clock of another node.
    record Claim(Address other, Duration bound) {}

    /// A node estimates the clock of another one.
    ///
    /// @param serverClock what the server's clock showed when it answered
    /// @param roundTrip from the request to the answer, by the client's clock
    /// @param own what the client's clock shows at this moment
    /// @param offset how far the server's clock is estimated to be ahead of the client's; negative: behind
    /// @param bound the largest possible error of the estimate
    record Estimated(
            Address server, Instant serverClock, Duration roundTrip, Instant own, Duration offset, Duration bound)
            implements ClockObservation {

        /// This estimate with a bound that covers TCP's handshake too. A server may read its clock as soon as it
        /// accepts a connection, while a busy client has not yet noticed that the connection is open.
        Estimated allowingFor(Duration handshake, double maxDriftPpm) {
            long nanos = (long) StrictMath.ceil(handshake.toNanos() * (1 + 2 * maxDriftPpm / 1e6));
            return new Estimated(server, serverClock, roundTrip, own, offset, bound.plusNanos(nanos));
        }
    }

    /// A node corrects its clock by this much; live it would, since the clock of the machine is never set.
    record Corrected(Duration by) implements ClockObservation {}

    /// A client or master does not use a reading.
    record Discarded(Address from, String reason) implements ClockObservation {}

    /// A client has no usable answer and stops trying.
    record NoEstimate(Address server, String reason) implements ClockObservation {

        private static final String GUESS = ". Does it use the dialect '";

        /// A reason, followed by the client's guess at the server's dialect.
        static String withGuess(String reason, String dialect) {
            return reason + GUESS + dialect + "'?";
        }

        /// The reason alone, for a report that has seen the server's bytes and need not guess.
        public String withoutGuess() {
            return reason.contains(GUESS) ? reason.substring(0, reason.indexOf(GUESS)) : reason;
        }
    }

    /// A server has told a client to stop asking, and the client obeys.
    record TurnedAway(Address server, String reason) implements ClockObservation {}

    /// A member of a pool has given no time, so the client asks the next member.
    record ServerChanged(Address failed, Address next) implements ClockObservation {}

    /// A node begins to poll the others.
    record BecameMaster() implements ClockObservation {}

    /// A master learns how far another clock is ahead of its own; negative: behind.
    record OffsetSeen(Address node, Duration offset) implements ClockObservation {}

    /// Another program seems to make a known mistake.
    record Suspicion(Address program, String mistake) implements ClockObservation {

        /// The suspicion as a clause that begins with the program.
        public String inWords() {
            return program.name() + " " + mistake;
        }
    }

    /// A master stops polling: another node is master.
    record GaveWay() implements ClockObservation {}

    /// A slave of the course has lost its master, and the protocol has no election.
    record MasterDisconnected(Address master, String reason) implements ClockObservation {}

    /// A node has heard nothing from its master.
    record MasterLost() implements ClockObservation {}
}
