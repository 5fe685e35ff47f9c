package dsim.algorithms.election.protocol;

/// The leader that a node assumes when it starts for the first time. After a crash it knows none.
public enum InitialLeader {
    NONE,

    /// The highest node of the electorate, as if an election had just ended.
    HIGHEST
}
