package dsim.scenarios.run;

import dsim.actor.Address;

/// A period in which a node is in a state.
///
/// @param toNanos the end of the period; [Long#MAX_VALUE] if it is open
public record NodeSpan(Address node, long fromNanos, long toNanos, String state) {}
