package dsim.algorithms.lab;

import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;

/// The terms in which a lab tells one run: how its nodes are called, and which steps make up the working of the user's
/// exercise. The narration, the descriptions of faults and the player all ask these terms.
///
/// The [inputs][Input] record in parameters which values the user has given. So a saved run, and a copy of the lab, are
/// told in the same terms.
public interface Terms {
    /// The terms of a run that belongs to no such lab.
    Terms USUAL = _ -> Optional.empty();

    /// Reads the next event, and returns the steps that it completes, without full stops. An empty list leaves the
    /// event out. An empty result means that the algorithm's usual sentence applies.
    Optional<List<String>> steps(TraceEvent event);

    /// How sentences call a node. This does not depend on the events.
    default String nameOf(Address node) {
        return node.host();
    }

    /// The identifier that the user has given to a node, and by which options may name that node.
    default Optional<String> givenIdOf(Address node) {
        return Optional.empty();
    }

    /// The identifier that the node's circle shows after the latest event; empty if the circle shows the name.
    default Optional<String> identifierOf(Address node) {
        return Optional.empty();
    }

    /// A node's clock in the player.
    ///
    /// @param startMillis what the clock, as it is set now, would have shown at the start of the run, counted from
    ///     midnight
    record Clock(long startMillis, boolean hasDial) {}

    /// The node's clock after the latest event; empty if the player shows no time.
    default Optional<Clock> clockOf(Address node) {
        return Optional.empty();
    }
}
