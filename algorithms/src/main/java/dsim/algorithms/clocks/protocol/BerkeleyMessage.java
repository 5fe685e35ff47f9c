package dsim.algorithms.clocks.protocol;

import java.time.Duration;
import java.time.Instant;

/// Messages between the nodes of Berkeley's algorithm.
public sealed interface BerkeleyMessage {

    /// The master asks for the clock of a node.
    record Poll(long round) implements BerkeleyMessage {}

    /// The answer: what the node's clock shows.
    record Report(long round, Instant clock) implements BerkeleyMessage {}

    /// The correction that the master sends to a node.
    ///
    /// @param round the round of the report that it is computed from
    /// @param by what to add to the clock
    /// @param bound how far the clock is then from the master's at most
    record Correct(long round, Duration by, Duration bound) implements BerkeleyMessage {}

    /// The sender has no master and proposes itself as the next one.
    record Candidacy() implements BerkeleyMessage {}

    /// Another node is master, or was a candidate first.
    record Refusal() implements BerkeleyMessage {}
}
