package dsim.sim;

/// Selects which messages a simulation encodes to bytes and decodes again.
public enum Encoding {

    /// Messages between nodes with different transports.
    WHERE_TRANSPORTS_DIFFER,

    /// All messages.
    ALWAYS
}
