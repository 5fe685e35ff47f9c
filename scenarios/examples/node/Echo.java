import dsim.actor.Address;
import dsim.algorithm.Node;
import java.util.List;

sealed interface Message {}

record Explore() implements Message {}

record Answer(int size) implements Message {}

/// The first node builds a spanning tree of any connected network, and learns how many nodes there are.
///
/// Source: E. J. H. Chang, "Echo algorithms: depth parallel operations on general graphs", IEEE Transactions on
/// Software Engineering 8(4), 1982, as G. Tel gives it in "Introduction to Distributed Algorithms", 2000.
@Node.Scenario("network: {topology: grid}")
class Echo extends Node<Message> {
    Address parent;
    int heard;
    int size = 1;

    public void onStart() {
        if (isFirst()) sendAll(new Explore());
    }

    public void onMessage(Address from, Message message) {
        if (parent == null && !isFirst()) {
            parent = from;
            for (Address next : neighbours()) {
                if (!next.equals(parent)) send(next, new Explore());
            }
        }
        if (message instanceof Answer answer) size += answer.size();
        if (++heard == neighbours().size() && !isFirst()) send(parent, new Answer(size));
    }

    @Finally
    static boolean rootHasCountedAll(List<Echo> all) {
        Echo root = all.getFirst();
        return root.isFirst() && root.heard == root.neighbours().size() && root.size == root.nodes().size();
    }

    /// Each link carries one message in each direction.
    @Formula
    static int twiceTheLinks(List<Echo> all) {
        return all.stream().mapToInt(node -> node.neighbours().size()).sum();
    }
}
