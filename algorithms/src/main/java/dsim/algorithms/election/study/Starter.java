package dsim.algorithms.election.study;

/// The live node that notices the crash of the leader, and starts the election.
public enum Starter {
    LOWEST,
    HIGHEST
}
