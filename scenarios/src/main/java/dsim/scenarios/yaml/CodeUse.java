package dsim.scenarios.yaml;

/// What dsim may do with the Java files that a scenario names. Each constant allows more than the one before it.
public enum CodeUse {
    /// The scenario may come from a stranger, and the user has not agreed to run its code.
    REFUSED,
    /// The command only looks at the scenario. The files are compiled, but none of their code runs.
    READ,
    /// The user has named the scenario's file, or has agreed to run its code.
    RUN
}
