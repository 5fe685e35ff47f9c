package dsim.trace;

import dsim.actor.ByteString;
import dsim.actor.NamedMessage;

/// A message of a program: the bytes of one write or datagram.
///
/// @param type the name in reports, counts and faults, taken from the content
/// @param text the content for people, possibly shortened
/// @param digestType replaces the type in the digest, so that a better name leaves the digest as it is
public record Payload(String type, String text, ByteString bytes, boolean isDatagram, String digestType)
        implements NamedMessage {

    /// A message whose type enters the digest.
    public Payload(String type, String text, ByteString bytes, boolean isDatagram) {
        this(type, text, bytes, isDatagram, type);
    }

    @Override
    public String toString() {
        return type + "[" + text + "]";
    }
}
