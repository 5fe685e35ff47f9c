import dsim.actor.Address;
import dsim.algorithm.Node;
import java.util.List;
import java.util.stream.IntStream;

record Claim(int id) {}

/// Elects a leader on a ring. Each id travels until it meets a higher id, so only the highest id comes back.
///
/// Source: E. Chang and R. Roberts, "An improved algorithm for decentralized extrema-finding in circular
/// configurations of processes", Communications of the ACM 22(5), 1979.
@Node.Scenario("network: {topology: ring}")
class ChangRoberts extends Node<Claim> {

    public void onStart() {
        send(right(), new Claim(id()));
    }

    public void onMessage(Address from, Claim claim) {
        if (claim.id() > id()) send(right(), claim);
        if (claim.id() == id()) lead();
    }

    /// The mean number of messages over all orders of the ids: n (1 + 1/2 + ... + 1/n).
    @Formula
    static double averageCase(List<ChangRoberts> all) {
        return all.size() * IntStream.rangeClosed(1, all.size()).mapToDouble(k -> 1.0 / k).sum();
    }
}
