package dsim.algorithm.node;

import dsim.actor.Observation;

/// A node has called `lead()` or `resign()`. Digests cover these records, so their names are a stored format.
sealed interface Leadership extends Observation {

    record Leads() implements Leadership {}

    record Resigns() implements Leadership {}
}
