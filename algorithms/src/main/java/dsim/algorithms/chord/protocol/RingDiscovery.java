package dsim.algorithms.chord.protocol;

import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordMessage.Body.GetNeighbours;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Asks the nodes of other processes whether they are in a ring already, so that the first node does not found a second
/// ring after its process has been restarted. Only members answer. Requests that arrive meanwhile are postponed,
/// because newcomers are waiting for the first node.
final class RingDiscovery {

    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    private final Calls calls;
    private final Consumer<Optional<Address>> onResult;
    private final List<Runnable> postponed = new ArrayList<>();
    private int unanswered;

    /// Creates a discovery, whose result is a member of the ring, or empty if no member has answered.
    RingDiscovery(Calls calls, Consumer<Optional<Address>> onResult) {
        this.calls = calls;
        this.onResult = onResult;
    }

    /// Asks the other nodes, of which there is at least one.
    void begin(Peer self, List<Address> others) {
        unanswered = others.size();
        calls.await(self.address(), WAIT_MAX, _ -> {}, () -> end(Optional.empty()));
        for (Address node : others) {
            calls.ask(
                    self,
                    new Peer(Envelope.ANY, node),
                    new GetNeighbours(),
                    _ -> end(Optional.of(node)),
                    this::onSilence);
        }
    }

    boolean isRunning() {
        return unanswered > 0;
    }

    void postpone(Runnable request) {
        postponed.add(request);
    }

    private void onSilence() {
        if (unanswered > 1) {
            unanswered--;
        } else {
            end(Optional.empty());
        }
    }

    private void end(Optional<Address> member) {
        if (isRunning()) {
            unanswered = 0;
            onResult.accept(member);
            postponed.forEach(Runnable::run);
            postponed.clear();
        }
    }

    /// Ends the discovery without a result.
    void cancel() {
        unanswered = 0;
        postponed.clear();
    }
}
