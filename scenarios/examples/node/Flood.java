import dsim.actor.Address;
import dsim.algorithm.Node;
import java.util.List;

/// A message. For several kinds of messages, let their records implement one sealed interface.
record Highest(int id) {}

/// Every node learns the highest id, because each node passes on an id that is higher than all it has seen.
///
/// Replace this algorithm with your own. dsim creates one object of this class for each node.
class Flood extends Node<Highest> {
    int highest = id();

    public void onStart() {
        sendAll(new Highest(highest));
    }

    public void onMessage(Address from, Highest message) {
        if (message.id() > highest) {
            highest = message.id();
            sendAll(message);
        }
    }

    /// A check: the run fails unless this is true at its end.
    @Finally
    static boolean allKnowTheHighestId(List<Flood> all) {
        int highest = all.stream().mapToInt(Node::id).max().orElseThrow();
        return all.stream().allMatch(node -> node.highest == highest);
    }
}
