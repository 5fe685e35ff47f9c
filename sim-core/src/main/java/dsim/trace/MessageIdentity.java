package dsim.trace;

import dsim.actor.Address;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Identifies a message of a run for people, faults and reports: `p1->p3 Election#2` is the second message of type
/// `Election` that p1 sends to p3.
///
/// @param type see [MessageTypes]
/// @param number from 1, in the order of sending, over all connections
public record MessageIdentity(Address from, Address to, String type, long number) {

    private static final Pattern TEXT = Pattern.compile("(\\S+?)->(\\S+) (\\w+)#([1-9][0-9]{0,17})");

    /// Counts the messages of a run.
    public static final class Counter {

        private static final int FIRST_EPHEMERAL_PORT = 49152;

        /// The generated `equals` and `hashCode` would be slow until Java has optimized them, and each message needs
        /// both.
        private record Kind(Address from, Address to, String type) {

            @Override
            public boolean equals(Object other) {
                return other instanceof Kind that
                        && from.equals(that.from)
                        && to.equals(that.to)
                        && type.equals(that.type);
            }

            @Override
            public int hashCode() {
                return 31 * (31 * from.hashCode() + to.hashCode()) + type.hashCode();
            }
        }

        private final Map<Kind, Long> sent = new HashMap<>();

        /// The identity of the next message that is sent. Has to be called once for each [TraceEvent.Kind#SEND].
        public MessageIdentity next(Address from, Address to, Object message) {
            String type = MessageTypes.nameOf(message);
            Address node = receivingNode(from, to);
            return new MessageIdentity(from, node, type, sent.merge(new Kind(from, node, type), 1L, Long::sum));
        }

        /// An answer to an ephemeral port is a message to the client's node. As in [#parse], all nodes have the same
        /// port.
        private static Address receivingNode(Address from, Address to) {
            boolean isEphemeral = to.port() >= FIRST_EPHEMERAL_PORT && from.port() < FIRST_EPHEMERAL_PORT;
            return isEphemeral ? Address.of(to.host(), from.port()) : to;
        }
    }

    /// Reads an identity.
    ///
    /// @param port of the nodes, which the text does not contain
    /// @throws IllegalArgumentException if the text is not the identity of a message
    public static MessageIdentity parse(String text, int port) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("expected a message such as 'p1->p3 Election#2', found '" + text + "'");
        }
        return new MessageIdentity(
                Address.of(matcher.group(1), port),
                Address.of(matcher.group(2), port),
                matcher.group(3),
                Long.parseLong(matcher.group(4)));
    }

    @Override
    public String toString() {
        return from.host() + "->" + to.host() + " " + type + "#" + number;
    }
}
