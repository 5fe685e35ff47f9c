package dsim.trace;

/// Marks a type of message that nodes send all the time, such as a heartbeat. Pictures draw these messages faintly, and
/// the player does not stop for them. But a type that appears in the trail of a failure is shown like any other type.
public interface Routine {}
