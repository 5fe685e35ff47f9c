import dsim.actor.Address;
import dsim.algorithm.Node;
import java.util.List;

sealed interface Message {}

record Probe(int id, int hops, boolean clockwise) implements Message {}

record Reply(int id, boolean clockwise) implements Message {}

/// Elects a leader on a ring with O(n log n) messages. In phase k, a candidate asks the 2^k nodes on each side whether
/// its id is higher than theirs.
///
/// Source: D. S. Hirschberg and J. B. Sinclair, "Decentralized extrema-finding in circular configurations of
/// processors", Communications of the ACM 23(11), 1980, as N. Lynch gives it in "Distributed Algorithms", 1996.
@Node.Scenario("network: {topology: ring}")
class HirschbergSinclair extends Node<Message> {
    int phase;
    int replies;

    public void onStart() {
        probe();
    }

    public void onMessage(Address from, Message message) {
        switch (message) {
            case Probe(int id, _, _) when id < id() -> {} // this candidate has lost
            case Probe(int id, _, _) when id == id() -> lead();
            case Probe(int id, int hops, boolean way) when hops > 1 -> pass(way, new Probe(id, hops - 1, way));
            case Probe(int id, _, boolean way) -> pass(!way, new Reply(id, !way));
            case Reply(int id, boolean way) when id != id() -> pass(way, message);
            case Reply _ -> {
                if (++replies == 2) {
                    replies = 0;
                    phase++;
                    probe();
                }
            }
        }
    }

    void probe() {
        pass(true, new Probe(id(), 1 << phase, true));
        pass(false, new Probe(id(), 1 << phase, false));
    }

    void pass(boolean clockwise, Message message) {
        send(clockwise ? right() : left(), message);
    }

    /// No run needs more messages than 8n (1 + log2 n), with the logarithm rounded up.
    @Formula
    static int upperBound(List<HirschbergSinclair> all) {
        int log = Integer.SIZE - Integer.numberOfLeadingZeros(all.size() - 1);
        return 8 * all.size() * (1 + log);
    }
}
