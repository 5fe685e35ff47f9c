package dsim.trace;

import dsim.actor.ByteString;

/**
 * A message of a program: the bytes of one write or datagram.
 *
 * @param type the name in reports, counts and faults, taken from the content
 * @param text the content for people, possibly shortened
 */
public record Payload(String type, String text, ByteString bytes, boolean isDatagram) {

    @Override
    public String toString() {
        return type + "[" + text + "]";
    }
}
