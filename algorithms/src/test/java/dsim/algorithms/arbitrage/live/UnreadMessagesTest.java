package dsim.algorithms.arbitrage.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.trace.TraceEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreadMessagesTest {

    private static final Address DETECTOR = Address.of("detector", 1);

    @ParameterizedTest
    @CsvSource({"10.0.0.1:7000, 1", "10.0.0.1:7001, 1", "10.0.0.11:7000, 0"})
    void countOnlyIfTheyComeFromTheHostOfTheFeed(String sender, int expected) {
        UnreadMessages unread = new UnreadMessages();

        unread.on(
                new TraceEvent().set(TraceEvent.Kind.DROP, 0, Address.of(sender, 1), DETECTOR, "", 1, 0, "malformed"));
        unread.on(new TraceEvent()
                .set(TraceEvent.Kind.DELIVER, 0, DETECTOR, Address.of("10.0.0.1:7000", 1), "", 2, 0, ""));

        assertEquals(expected, unread.count());
    }
}
