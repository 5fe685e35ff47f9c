package dsim.algorithms.gossip.protocol;

import dsim.actor.Address;
import dsim.trace.Routine;
import java.util.Optional;

/// The messages and timers of failure detection, so that one observer can follow dsim's own protocol and the dialects
/// of the lab.
public final class Liveness {

    private Liveness() {}

    /// Asks a neighbour whether it is alive.
    public interface Request extends Routine {}

    /// Answers a [Request].
    public interface Reply extends Signed, Routine {}

    /// Tells a seed that a peer is dead.
    public interface Report extends Signed {}

    /// A message that may come over a connection of its own, whose port does not identify the sender.
    public interface Signed {
        /// The address at which the sender listens, if the message contains it.
        default Optional<Address> author() {
            return Optional.empty();
        }
    }

    /// A timer of a peer.
    public interface Timer {
        /// Whether the peer counts its missed replies when this timer fires.
        boolean countsMisses();
    }
}
