package dsim.trace;

/// An observation that stands for the state of a node, but reads that state only if somebody looks at it. A digest or
/// a recording covers none of the state, so looking cannot change them.
public interface Snapshot extends Refinement {

    /// Reads the state now. A sink that keeps the event for later calls this while it receives the event.
    void capture();

    /// Whether the state differs from the node's snapshot before. Captures the state.
    boolean hasChanges();
}
