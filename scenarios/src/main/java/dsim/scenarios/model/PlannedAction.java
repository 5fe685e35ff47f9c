package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.random.StreamKey;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/// An entry of the workload: a client request, or a pattern from which each seed draws requests.
///
/// @param at the virtual time of the request, or of the first one
/// @param message the message; of a pattern, an example
/// @param nodes the receivers, or the nodes that they are drawn from
/// @param generator present for a pattern
public record PlannedAction(Duration at, Object message, ImmutableList<Address> nodes, Optional<Generator> generator) {

    /// Draws the requests of a pattern.
    public interface Generator {
        /// The requests of one run.
        ///
        /// @param unique gives the number for the next unique value
        ImmutableList<Drawn> draw(PlannedAction pattern, StreamKey key, LongSupplier unique);
    }

    /// A request that was drawn.
    ///
    /// @param yaml the same as an entry of `workload:`
    public record Drawn(PlannedAction action, String yaml) {}

    /// A request that is the same for all seeds.
    public PlannedAction(Duration at, Object message, ImmutableList<Address> nodes) {
        this(at, message, nodes, Optional.empty());
    }

    public boolean isPattern() {
        return generator.isPresent();
    }
}
