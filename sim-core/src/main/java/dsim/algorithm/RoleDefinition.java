package dsim.algorithm;

import dsim.check.RoleTracker;

/// A role that nodes hold for a while, such as `leader`. Faults can target it.
///
/// @param name as it is written where nodes are meant
/// @param doc who holds it, in one line without a full stop
/// @param tracker follows the holders in a run
public record RoleDefinition(String name, String doc, Aggregate<? extends RoleTracker> tracker) {}
