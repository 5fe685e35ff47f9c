package dsim.algorithms.chord.protocol;

/// A request to remove a value.
public interface Removal {

    /// The entry without a value that takes its place.
    Entry entry();
}
