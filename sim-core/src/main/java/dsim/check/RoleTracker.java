package dsim.check;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.TraceSink;
import java.util.Optional;

/// Determines which nodes hold a role, so that faults can target "the leader".
public interface RoleTracker extends TraceSink {

    /// The nodes that hold the role now, in the order in which they obtained it. Nodes that are down hold none.
    ImmutableList<Address> holders();

    /// In a live run, the name of another program that holds the role, as all running nodes believe.
    default Optional<String> holderElsewhere() {
        return Optional.empty();
    }
}
