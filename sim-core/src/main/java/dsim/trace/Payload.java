package dsim.trace;

import dsim.actor.ByteString;
import dsim.actor.NamedMessage;

/**
 * A message of a program: the bytes of one write or datagram.
 *
 * @param type the name in reports, counts and faults, taken from the content
 * @param text the content for people, possibly shortened
 */
public record Payload(String type, String text, ByteString bytes, boolean isDatagram) implements NamedMessage {

    @Override
    public String toString() {
        return type + "[" + text + "]";
    }
}
