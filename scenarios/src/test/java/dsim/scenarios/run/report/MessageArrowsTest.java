package dsim.scenarios.run.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.document.ArrowDiagram.Arrow;
import dsim.document.ArrowDiagram.Arrow.Fate;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageArrowsTest {

    private record Ping() {}

    private static final Address A = Address.of("a", 1);
    private static final Address B = Address.of("b", 1);

    private final MessageArrows arrows = new MessageArrows();

    /// An event of a message from a to b.
    private void on(Kind kind, long nanos, long id, Object message) {
        boolean isAtReceiver = kind == Kind.DELIVER;
        arrows.on(new TraceEvent().set(kind, nanos, isAtReceiver ? B : A, isAtReceiver ? A : B, message, id, 0, ""));
    }

    @ParameterizedTest
    @CsvSource({
        "SEND, 0, UNSEEN",
        "SEND DELIVER, 1, ARRIVED",
        "SEND DROP, 1, LOST",
        "SEND DUPLICATE DROP DELIVER, 3, ARRIVED",
        "SEND DUPLICATE DELIVER DROP, 2, ARRIVED",
        "SEND DUPLICATE DELIVER DELIVER, 2, ARRIVED",
        "DELIVER, 0, ARRIVED"
    })
    void endsAnArrowAtTheFirstArrivalOrElseAtTheLoss(String events, long end, Fate fate) {
        long now = 0;
        for (String kind : events.split(" ", -1)) {
            on(Kind.valueOf(kind), now++, 7, new Ping());
        }

        assertEquals(List.of(new Arrow("Ping", "a", "b", 0, end, fate)), arrows.ifLegible());
    }

    @Test
    void ignoresADropWithoutASend() {
        on(Kind.DROP, 0, 7, "request");

        assertEquals(List.of(), arrows.ifLegible());
    }

    @ParameterizedTest
    @CsvSource({"60, 6, 60", "61, 1, 0", "7, 7, 0"})
    void hasAtMostSixtyMessagesOfSixTypes(int messages, int types, int drawn) {
        List<Object> samples = List.of(new Ping(), 1, 1L, 1.0, 1f, 'c', true);
        for (int id = 0; id < messages; id++) {
            on(Kind.SEND, id, id, samples.get(id % types));
            on(Kind.DELIVER, id, id, samples.get(id % types));
        }

        assertEquals(
                drawn,
                arrows.ifLegible().stream()
                        .filter(arrow -> arrow.fate() == Fate.ARRIVED)
                        .count());
    }
}
