package dsim.scenarios.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LocalCallsTest {

    private static final Address P1 = Address.of("p1", 1);
    private static final Address P2 = Address.of("p2", 1);
    private static final Address P3 = Address.of("p3", 1);
    private static final Address PORT = Address.of("127.0.0.1:40000", 40000);
    private static final Address WITHOUT_PORT = Address.of("127.0.0.1", 0);

    record Ping(int number, Address origin) {}

    private final SpaceTimeRecorder recorder = SpaceTimeRecorder.live();

    @BeforeEach
    void startNodes() {
        List.of(P1, P2, P3).forEach(node -> recorder.on(new TraceEvent().set(Kind.START, 0, node, 1)));
    }

    private void on(Kind kind, Address node, Address peer, Ping message) {
        recorder.on(new TraceEvent().set(kind, 0, node, peer, message, 0, 0, ""));
    }

    private List<String> arrows(Kind kind) {
        return recorder.events.stream()
                .filter(event -> event.kind == kind)
                .map(event -> recorder.places.get(event.cause.node) + ">" + recorder.places.get(event.cause.peer))
                .toList();
    }

    @Test
    void drawsRequestsAndRepliesOnceAlthoughTheirPortIsReused() {
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        on(Kind.SEND, P2, P3, new Ping(2, P2));
        on(Kind.DELIVER, P3, PORT, new Ping(2, WITHOUT_PORT));
        on(Kind.SEND, P3, PORT, new Ping(3, P3));
        on(Kind.DELIVER, P2, P3, new Ping(0, P3));
        on(Kind.DELIVER, P3, PORT, new Ping(1, P1));

        assertEquals(List.of("p1", "p2", "p3"), recorder.places);
        assertEquals(List.of("p1>p3", "p2>p3", "p3>p2"), arrows(Kind.SEND));
        assertEquals(List.of("p2>p3", "p3>p2", "p1>p3"), arrows(Kind.DELIVER));
    }

    @Test
    void printsEachMessageOnceAlthoughNoArrivalMatchesIt() {
        AtomicInteger prints = new AtomicInteger();
        record Reply(int clock, AtomicInteger prints) {
            @Override
            public String toString() {
                prints.incrementAndGet();
                return "Reply[attempt=0, clock=" + clock + "]";
            }
        }
        LocalCalls calls = new LocalCalls();
        calls.resolve(new TraceEvent().set(Kind.START, 0, P1, 1));

        for (int round = 0; round < 50; round++) {
            calls.resolve(new TraceEvent().set(Kind.SEND, 0, P3, P1, new Reply(1234, prints), 0, 0, ""));
            calls.resolve(new TraceEvent().set(Kind.DELIVER, 0, P1, P3, new Reply(1200, prints), 0, 0, ""));
        }

        assertEquals(100, prints.get());
    }

    @Test
    void keepsACallerWhoseMessageIsNotOnItsWay() {
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        on(Kind.SEND, P1, P3, new Ping(2, P1));
        on(Kind.DROP, P1, P3, new Ping(2, P1));
        on(Kind.DELIVER, P3, PORT, new Ping(2, P1));

        assertEquals(List.of("127.0.0.1:40000>p3"), arrows(Kind.DELIVER));
    }

    @Test
    void keepsAServerThatSendsTheSameAsALocalNode() {
        on(Kind.SEND, P3, PORT, new Ping(1, P3));
        on(Kind.SEND, P1, P3, new Ping(2, P1));
        on(Kind.DELIVER, P3, PORT, new Ping(2, P1));

        assertEquals(List.of("127.0.0.1:40000>p3"), arrows(Kind.DELIVER));
    }
}
