package dsim.sim;

/// The order of events at the same instant and in the same phase.
public enum TieBreaking {

    /// Events are ordered by a keyed hash of what the event is. Unbiased, and independent of other events.
    KEYED,

    /// Messages are ordered by receiver, sender and order of sending, and the timers of a node by their value. For
    /// timelines that people read.
    CANONICAL
}
