package dsim.algorithms.uppercase;

import dsim.actor.Address;
import dsim.actor.Observation;

/// The events that clients and servers report.
public sealed interface UppercaseObservation extends Observation {

    record Asked(Address server) implements UppercaseObservation {}

    record Answered(String text) implements UppercaseObservation {}

    /// A client has no answer and stops waiting.
    record Failed(String reason) implements UppercaseObservation {

        /// The reason for a report. After an empty datagram, the observation has an empty reason, and stored digests
        /// depend on that.
        String explanation() {
            return reason.isEmpty() ? "only an empty datagram came back" : reason;
        }
    }

    /// A text was longer than a program reads at a time.
    record Cut(int bytes) implements UppercaseObservation {}
}
