package dsim.scenarios.bench;

/// A simulation engine that is measured.
public enum Engine {

    /// Typed event objects in a [java.util.PriorityQueue], with the same network arithmetic; or another build of dsim.
    BASELINE("baseline"),

    /// dsim through its public API, without sinks.
    DSIM("dsim"),

    /// dsim with the digest of all events, as in `run`.
    DSIM_DIGEST("dsim+digest");

    private final String word;

    Engine(String word) {
        this.word = word;
    }

    /// The name in tables and JSON.
    public String word() {
        return word;
    }
}
