package dsim.algorithms.gossip.protocol;

/// Identifies a gossip message.
///
/// @param number counts the messages of the origin, from 1
public record RumourId(PeerId origin, int number) {

    @Override
    public String toString() {
        return origin + "#" + number;
    }
}
