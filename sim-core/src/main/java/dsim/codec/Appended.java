package dsim.codec;

/// Marks a message type that is added to a sealed interface whose messages are stored in recordings. Its tag follows
/// the tags of the unmarked types, so those tags do not change.
public interface Appended {}
