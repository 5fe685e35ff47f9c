import dsim.actor.Address;
import dsim.algorithm.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

sealed interface Message {}

record Request(int time, int id) implements Message {}

record Reply() implements Message {}

/// Mutual exclusion: a node enters its critical section when all other nodes have replied to its request. A node
/// defers its reply while its own request is the older one. Here, each node enters three times.
///
/// Source: G. Ricart and A. K. Agrawala, "An optimal algorithm for mutual exclusion in computer networks",
/// Communications of the ACM 24(1), 1981.
class RicartAgrawala extends Node<Message> {
    enum State { RELEASED, WANTED, HELD }

    static final int ENTRIES = 3;

    State state = State.RELEASED;
    int clock;
    int askedAt;
    int replies;
    int entries;
    List<Address> deferred = new ArrayList<>();

    public void onStart() {
        pause();
    }

    public void onTimer(Object timer) {
        if (state == State.RELEASED) {
            state = State.WANTED;
            askedAt = ++clock;
            replies = 0;
            sendAll(new Request(askedAt, id()));
            enterIfAllowed();
        } else {
            state = State.RELEASED;
            deferred.forEach(node -> send(node, new Reply()));
            deferred.clear();
            if (++entries < ENTRIES) pause();
        }
    }

    public void onMessage(Address from, Message message) {
        switch (message) {
            case Request(int time, int id) -> {
                clock = Math.max(clock, time);
                boolean isMineOlder = askedAt < time || (askedAt == time && id() < id);
                if (state != State.RELEASED && isMineOlder) deferred.add(from);
                else send(from, new Reply());
            }
            case Reply _ -> {
                replies++;
                enterIfAllowed();
            }
        }
    }

    void enterIfAllowed() {
        if (replies == neighbours().size()) {
            state = State.HELD;
            pause();
        }
    }

    /// A node works for a while, both inside and outside of its critical section.
    void pause() {
        setTimer("work", random().between(Duration.ofMillis(10), Duration.ofMillis(50)));
    }

    @Always
    static boolean atMostOneInside(List<RicartAgrawala> all) {
        return all.stream().filter(node -> node.state == State.HELD).count() <= 1;
    }

    @Finally
    boolean hasHadItsTurns() {
        return entries == ENTRIES;
    }

    /// Each entry costs 2 (n - 1) messages.
    @Formula
    static long requestsAndReplies(List<RicartAgrawala> all) {
        return 2L * (all.size() - 1) * ENTRIES * all.size();
    }
}
