package dsim.scenarios.measure.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstDifferenceTest {

    private static final TraceEvent COMMON = timerSet(1, "START");

    private static TraceEvent timerSet(int second, String timer) {
        return new TraceEvent().set(TraceEvent.Kind.TIMER_SET, second * 1_000_000_000L, Address.of("n1", 1), timer);
    }

    private static void assertMentionsInOrder(FirstDifference difference, String... parts) {
        String sentence = difference.sentence("LEFT", "RIGHT");
        assertTrue(sentence.matches(".*" + String.join(".*", parts) + ".*"), sentence);
    }

    @Test
    void attributesEachEventToItsOwnRun() {
        FirstDifference difference = FirstDifference.of(
                ImmutableList.of(COMMON, timerSet(5, "PROBE")), ImmutableList.of(COMMON, timerSet(2, "RETRY")));

        assertEquals(1, difference.at());
        assertEquals(OptionalLong.of(2_000_000_000L), difference.nanos());
        assertMentionsInOrder(difference, " 2", "LEFT", "PROBE", " 5", "RIGHT", "RETRY");
    }

    @ParameterizedTest
    @CsvSource({"2, 5, LEFT, RIGHT", "5, 2, RIGHT, LEFT"})
    void namesTheRunInWhichTheSameEventCameLater(int left, int right, String earlier, String later) {
        FirstDifference difference = FirstDifference.of(
                ImmutableList.of(timerSet(left, "PROBE")), ImmutableList.of(timerSet(right, "PROBE")));

        assertMentionsInOrder(difference, " 2", "PROBE", earlier, later, " 3[.0]*\\hs later");
    }

    @Test
    void namesTheRunThatEndsFirst() {
        FirstDifference difference =
                FirstDifference.of(ImmutableList.of(COMMON), ImmutableList.of(COMMON, timerSet(2, "RETRY")));

        assertMentionsInOrder(difference, " 2", "LEFT", "nothing", "RIGHT", "RETRY");
    }

    @Test
    void findsNoInstantInEqualRuns() {
        FirstDifference difference = FirstDifference.of(ImmutableList.of(COMMON), ImmutableList.of(COMMON));

        assertEquals(OptionalLong.empty(), difference.nanos());
    }

    private static ImmutableList<TraceEvent> sent(int vote) {
        return ImmutableList.of(new TraceEvent()
                .set(TraceEvent.Kind.SEND, 0, Address.of("n1", 1), Address.of("n2", 1), new Vote(vote), 1, 0, ""));
    }

    private record Vote(int value) {}

    @Test
    void showsTheContentOfMessagesThatHaveTheSameType() {
        assertMentionsInOrder(FirstDifference.of(sent(41), sent(42)), "LEFT", "41", "RIGHT", "42");
    }
}
