package dsim.algorithms.clocks.protocol;

/// Who has chosen the setting of a node's clock. Only the reports depend on it.
public enum ClockOrigin {
    /// The user has not given any clock on the command line.
    SCENARIO,

    /// The user has given this clock.
    USER,

    /// The user has given other clocks, so this clock is only a sample.
    SAMPLE
}
