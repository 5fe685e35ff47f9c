package dsim.codec;

/// Marks a record whose components may be arrays and the JDK's mutable collections. Whoever passes such a record to a
/// host, or from a host to an algorithm, must pass a [copy][Copies#of]. Internal: may change in any release.
public interface Copied {}
