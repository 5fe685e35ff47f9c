package dsim.fault;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;

/// The nodes that a fault affects. Resolved when the fault begins, since a role may have another holder by then.
public sealed interface Target {

    /// A fixed list of nodes.
    record Nodes(ImmutableList<Address> addresses) implements Target {}

    /// The nodes that hold a role such as `leader`.
    record Holders(String role) implements Target {}

    /// The nodes that the latest crash has affected.
    record LastCrashed() implements Target {}

    /// The node whose step has made the [condition][FaultSchedule.Entry#when] of the fault true.
    record Trigger() implements Target {}

    /// The nodes of all parts.
    record Union(ImmutableList<Target> parts) implements Target {}

    /// Random nodes of a target.
    ///
    /// @param count how many, or all if there are fewer; not negative
    record Pick(int count, Target of) implements Target {}

    /// A random share of a target's nodes. The number of nodes is rounded, halves up.
    ///
    /// @param ratio 0 to 1
    record Share(double ratio, Target of) implements Target {}

    /// A target of these nodes.
    static Target of(Address... addresses) {
        return new Nodes(ImmutableList.copyOf(addresses));
    }
}
