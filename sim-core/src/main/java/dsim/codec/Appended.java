package dsim.codec;

/**
 * Marks a message type that is added to a sealed interface whose messages are stored in recordings. Its tag follows those of the
 * unmarked types, which keep theirs.
 */
public interface Appended {}
