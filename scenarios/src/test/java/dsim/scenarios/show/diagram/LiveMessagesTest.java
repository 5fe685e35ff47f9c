package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiveMessagesTest {

    private static final Address P1 = Address.of("p1", 1);
    private static final Address P2 = Address.of("p2", 1);
    private static final Address P3 = Address.of("p3", 1);
    private static final Address PORT = Address.of("127.0.0.1:40000", 40000);
    private static final Address WITHOUT_PORT = Address.of("127.0.0.1", 0);

    record Ping(int number, Address origin) {}

    private final SpaceTimeRecorder recorder = SpaceTimeRecorder.live();

    /// As on a live host, each event has an id of its own. It also serves as the time.
    private long id;

    @BeforeEach
    void startNodes() {
        List.of(P1, P2, P3).forEach(node -> recorder.on(new TraceEvent().set(Kind.START, 0, node, 1)));
    }

    private void on(Kind kind, Address node, Address peer, Object message) {
        id++;
        recorder.on(new TraceEvent().set(kind, id, node, peer, message, id, 0, ""));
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
        on(Kind.DELIVER, P3, PORT, new Ping(1, WITHOUT_PORT));
        on(Kind.SEND, P3, PORT, new Ping(3, P3));
        on(Kind.DELIVER, P1, P3, new Ping(0, P3));
        on(Kind.DELIVER, P3, PORT, new Ping(2, P2));

        assertEquals(List.of("p1", "p2", "p3"), recorder.places);
        assertEquals(List.of("p1>p3", "p2>p3", "p3>p1"), arrows(Kind.SEND));
        assertEquals(List.of("p1>p3", "p3>p1", "p2>p3"), arrows(Kind.DELIVER));
    }

    private List<Long> sendTimesOfArrivals() {
        return recorder.events.stream()
                .filter(event -> event.kind == Kind.DELIVER)
                .map(event -> event.cause.atNanos)
                .toList();
    }

    @Test
    void prefersAnEqualMessageAndOtherwiseTakesTheOldestOfItsType() {
        on(Kind.SEND, P1, P3, "another type");
        on(Kind.SEND, P1, P3, new Ping(1234, P1));
        on(Kind.SEND, P1, P3, new Ping(5678, P1));
        on(Kind.SEND, P1, P3, new Ping(9000, P1));
        on(Kind.DELIVER, P3, P1, new Ping(9000, P1));
        on(Kind.DELIVER, P3, P1, new Ping(1200, P1));
        on(Kind.DELIVER, P3, P1, new Ping(5700, P1));

        assertEquals(List.of(4L, 2L, 3L), sendTimesOfArrivals());
    }

    /// The port is p2's, but p1's equal request is older. So the first reply seems to go to p1, and arrives at p2.
    @Test
    void drawsEachReplyOnceAlthoughEqualRequestsHaveSwappedTheirCallers() {
        Address otherPort = Address.of("127.0.0.1:40002", 40002);
        on(Kind.SEND, P1, P3, "request");
        on(Kind.SEND, P2, P3, "request");
        on(Kind.DELIVER, P3, PORT, "request");
        on(Kind.SEND, P3, PORT, "reply");
        on(Kind.DELIVER, P2, P3, "reply");
        on(Kind.DELIVER, P3, otherPort, "request");
        on(Kind.SEND, P3, otherPort, "reply");
        on(Kind.DELIVER, P1, P3, "reply");

        assertEquals(4, arrows(Kind.SEND).size());
        assertEquals(List.of(1L, 4L, 2L, 7L), sendTimesOfArrivals());
    }

    @Test
    void prefersAnEqualReplyToTheOtherCallerToADifferentReply() {
        Address otherPort = Address.of("127.0.0.1:40002", 40002);
        on(Kind.SEND, P1, P3, "request");
        on(Kind.SEND, P2, P3, "request");
        on(Kind.DELIVER, P3, PORT, "request");
        on(Kind.DELIVER, P3, otherPort, "request");
        on(Kind.SEND, P3, PORT, "first reply");
        on(Kind.SEND, P3, otherPort, "second reply");
        on(Kind.DELIVER, P2, P3, "first reply");
        close(P2, P3);
        on(Kind.DELIVER, P1, P3, "second reply");

        assertEquals(List.of(1L, 2L, 5L, 6L), sendTimesOfArrivals());
    }

    private void close(Address node, Address peer) {
        recorder.on(new TraceEvent().set(Kind.CLOSE, id, node, peer));
    }

    /// p1 calls p3 and gets an answer. The wire format changes both messages. Returns the times of the two sends.
    private List<Long> call() {
        long before = id;
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        on(Kind.DELIVER, P3, PORT, new Ping(0, P1));
        on(Kind.SEND, P3, PORT, new Ping(2, P3));
        on(Kind.DELIVER, P1, P3, new Ping(0, P3));
        close(P1, P3);
        return List.of(before + 1, before + 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void forgetsAReplyIfItsCallerHasHungUp(boolean hangsUpFirst) {
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        if (hangsUpFirst) {
            close(P1, P3);
        }
        on(Kind.DELIVER, P3, PORT, new Ping(0, P1));
        on(Kind.SEND, P3, PORT, new Ping(2, P3));
        if (!hangsUpFirst) {
            close(P1, P3);
        }
        List<Long> next = call();

        assertEquals(List.of(1L, next.get(0), next.get(1)), sendTimesOfArrivals());
    }

    @Test
    void forgetsARequestThatWasAnsweredBeforeItWasSent() {
        on(Kind.DELIVER, P3, PORT, new Ping(0, P1));
        on(Kind.SEND, P3, PORT, new Ping(2, P3));
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        on(Kind.DELIVER, P1, P3, new Ping(0, P3));
        close(P1, P3);

        assertEquals(call(), sendTimesOfArrivals().subList(2, 4));
    }

    @Test
    void keepsTheMessagesOfOtherCallsWhenACallEnds() {
        on(Kind.SEND, P1, P3, "unanswered");
        close(P1, P3);
        on(Kind.SEND, P3, P1, "in the other direction");
        call();
        on(Kind.DELIVER, P3, PORT, "unanswered");
        on(Kind.DELIVER, P1, PORT, "in the other direction");

        assertEquals(List.of(3L, 5L, 1L, 2L), sendTimesOfArrivals());
    }

    @Test
    void takesMessagesFromBeforeARestartLastAndTheLatestOfThemFirst() {
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        recorder.on(new TraceEvent().set(Kind.START, id, P3, 2));
        on(Kind.DELIVER, P3, P1, new Ping(1, P1));
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        on(Kind.DELIVER, P3, P1, new Ping(1, P1));

        assertEquals(List.of(2L, 4L), sendTimesOfArrivals());
    }

    @ParameterizedTest
    @CsvSource({"0s, 1", "5s, 2"})
    void takesAMessageFromBeforeTheFirstStartForLostOnlyIfThatStartIsLate(String start, long sendTime) {
        Address server = Address.of("server", 1);
        recorder.among(
                Scenario.parse("{stop: {at: 9s}, nodes: {server: {run: time-server, start: {at: " + start + "}}}}"));

        on(Kind.SEND, P1, server, new Ping(1, P1));
        recorder.on(new TraceEvent().set(Kind.START, id, server, 1));
        on(Kind.SEND, P1, server, new Ping(1, P1));
        on(Kind.DELIVER, server, P1, new Ping(1, P1));

        assertEquals(List.of(sendTime), sendTimesOfArrivals());
    }

    @Test
    void keepsACallerIfNoMessageOfItsTypeIsOnItsWay() {
        on(Kind.SEND, P1, P3, "another type");
        on(Kind.SEND, P1, P3, new Ping(2, P1));
        on(Kind.DROP, P1, P3, new Ping(2, P1));
        on(Kind.DELIVER, P3, PORT, new Ping(2, P1));

        assertEquals(List.of("127.0.0.1:40000>p3"), arrows(Kind.DELIVER));
    }

    @Test
    void drawsDroppedBytesFromTheCallerInsteadOfItsPort() {
        on(Kind.SEND, P1, P3, new Ping(1, P1));
        on(Kind.DELIVER, P3, PORT, new Ping(1, P1));
        on(Kind.DROP, PORT, P3, "bytes after the hang-up");

        assertEquals(List.of("p1", "p2", "p3"), recorder.places);
        assertEquals(List.of("p1>p3"), arrows(Kind.DROP));
    }

    @Test
    void keepsAServerThatSendsTheSameAsALocalNode() {
        on(Kind.SEND, P3, PORT, new Ping(1, P3));
        on(Kind.SEND, P1, P3, new Ping(2, P1));
        on(Kind.DELIVER, P3, PORT, new Ping(2, P1));

        assertEquals(List.of("127.0.0.1:40000>p3"), arrows(Kind.DELIVER));
    }
}
