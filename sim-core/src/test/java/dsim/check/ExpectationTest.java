package dsim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

final class ExpectationTest {

    private static final Address A = Address.of("a", 1);
    private static final long SECOND = 1_000_000_000;

    /** True while the last timer said so. */
    private static final class Switch implements Condition {
        private boolean on;

        private Switch(boolean on) {
            this.on = on;
        }

        @Override
        public void on(TraceEvent event) {
            if (event.kind() == Kind.TIMER) {
                on = event.subject().equals("on");
            }
        }

        @Override
        public boolean holds() {
            return on;
        }

        @Override
        public String explanation() {
            return "the switch is " + (on ? "on" : "off");
        }

        @Override
        public Address node() {
            return A;
        }
    }

    private final TraceEvent event = new TraceEvent();

    private void turn(Expectation expectation, long second, String to) {
        expectation.on(event.set(Kind.TIMER, second * SECOND, A, to));
    }

    private void crash(Expectation expectation, long second) {
        expectation.on(event.set(Kind.CRASH, second * SECOND, A, 1));
    }

    @Test
    void reportsTheFirstViolationOfAnInvariant() {
        Invariant always = new Invariant("always on", new Switch(true));

        turn(always, 1, "on");
        turn(always, 2, "off");
        turn(always, 3, "on");
        turn(always, 4, "off");
        Verdict verdict = always.verdict(9 * SECOND);

        assertFalse(verdict.holds());
        assertEquals(2 * SECOND, verdict.atNanos());
        assertEquals("the switch is off", verdict.explanation());
        assertEquals(A, verdict.node());
        assertEquals(2, verdict.cause().orElseThrow().index());
    }

    @Test
    void acceptsAnInvariantThatAlwaysHolds() {
        Invariant always = new Invariant("always on", new Switch(true));

        turn(always, 1, "on");

        assertTrue(always.verdict(9 * SECOND).holds());
        assertEquals(1, always.verdict(9 * SECOND).evaluated());
    }

    @Test
    void acceptsSometimesIfItHeldOnce() {
        Invariant never = Invariant.sometimes("sometimes on", new Switch(false));
        Invariant once = Invariant.sometimes("sometimes on", new Switch(false));

        turn(never, 1, "off");
        turn(once, 1, "on");
        turn(once, 2, "off");

        assertFalse(never.verdict(9 * SECOND).holds());
        assertTrue(once.verdict(9 * SECOND).holds());
        assertEquals(SECOND, once.verdict(9 * SECOND).atNanos());
    }

    @Test
    void decidesFinallyAtTheEnd() {
        Finally lost = new Finally("finally on", new Switch(false));
        Finally restored = new Finally("finally on", new Switch(false));

        turn(lost, 1, "on");
        turn(lost, 2, "off");
        turn(restored, 1, "off");
        turn(restored, 2, "on");

        assertFalse(lost.verdict(9 * SECOND).holds());
        assertTrue(restored.verdict(9 * SECOND).holds());
    }

    private static Eventually onWithin(long seconds, String after) {
        return new Eventually(
                "eventually on",
                new Switch(false),
                Optional.of(Duration.ofSeconds(seconds)),
                new Trigger(after),
                Duration.ofSeconds(5));
    }

    @Test
    void includesTheDeadlineOfEventually() {
        Eventually inTime = onWithin(3, "crash");
        Eventually late = onWithin(3, "crash");

        crash(inTime, 2);
        turn(inTime, 5, "on");
        crash(late, 2);
        late.on(event.set(Kind.TIMER, 5 * SECOND + 1, A, "on"));

        assertTrue(inTime.verdict(9 * SECOND).holds());
        assertEquals(1, inTime.verdict(9 * SECOND).evaluated());
        assertFalse(late.verdict(9 * SECOND).holds());
        assertEquals(5 * SECOND, late.verdict(9 * SECOND).atNanos());
    }

    @Test
    void ignoresWhatHoldsOnlyWithinAnInstant() {
        Eventually eventually = onWithin(3, "crash");

        crash(eventually, 1);
        turn(eventually, 2, "on");
        turn(eventually, 2, "off");

        assertFalse(eventually.verdict(9 * SECOND).holds());
    }

    @Test
    void explainsAMissedDeadlineByTheStateBeforeIfTheStateIsShared() {
        Switch shared = new Switch(false);
        Eventually eventually = new Eventually(
                "eventually on", shared, Optional.of(Duration.ofSeconds(3)), Trigger.START_OF_RUN, Duration.ZERO);
        TraceEvent late = event.set(Kind.TIMER, 4 * SECOND, A, "on");

        eventually.before().on(late);
        shared.on(late);
        eventually.on(late);

        assertEquals("the switch is off", eventually.verdict(9 * SECOND).explanation());
    }

    @Test
    void isInconclusiveIfTheRunEndsBeforeTheDeadline() {
        Eventually eventually = onWithin(3, "crash");

        crash(eventually, 2);

        assertEquals(
                "the run ended before the deadline, and the switch is off",
                eventually.verdict(4 * SECOND).explanation());
        assertFalse(eventually.verdict(5 * SECOND).holds());
    }

    @Test
    void requiresEventuallyAfterEachTrigger() {
        Eventually eventually = onWithin(3, "crash");

        crash(eventually, 1);
        turn(eventually, 2, "on");
        turn(eventually, 3, "off");
        crash(eventually, 10);

        assertTrue(eventually.verdict(12 * SECOND).holds());
        assertTrue(eventually.verdict(12 * SECOND).isVacuous());
        assertFalse(eventually.verdict(14 * SECOND).holds());
    }

    @Test
    void requiresEventuallyWithoutADeadlineByTheEnd() {
        Eventually missed = new Eventually(
                "eventually on", new Switch(false), Optional.empty(), Trigger.START_OF_RUN, Duration.ZERO);
        Eventually met = new Eventually(
                "eventually on", new Switch(false), Optional.empty(), Trigger.START_OF_RUN, Duration.ZERO);

        turn(missed, 1, "off");
        turn(met, 8, "on");

        assertFalse(missed.verdict(9 * SECOND).holds());
        assertTrue(met.verdict(9 * SECOND).holds());
    }

    @Test
    void skipsEventuallyThatIsNeverTriggered() {
        Eventually eventually = onWithin(3, "restart");

        crash(eventually, 1);

        assertEquals(0, eventually.verdict(9 * SECOND).evaluated());
    }

    @Test
    void matchesTriggers() {
        Trigger partition = new Trigger("partition");

        assertTrue(partition.isAt(event.set(Kind.FAULT, 1, A, "partition p into 2")));
        assertFalse(partition.isAt(event.set(Kind.FAULT, 1, A, "cut p1 p2")));
        assertTrue(new Trigger("heal").isAt(event.set(Kind.FAULT_END, 1, A, "partition p into 2")));
        assertTrue(new Trigger("restart").isAt(event.set(Kind.START, 1, A, 2)));
        assertFalse(new Trigger("restart").isAt(event.set(Kind.START, 1, A, 1)));
    }

    @Test
    void includesTheEndsOfBounds() {
        MessageCounts counts = new MessageCounts();
        for (int i = 0; i < 3; i++) {
            counts.on(event.set(Kind.SEND, i, A, A, "m", i, 10, ""));
        }
        Metric sent = Metric.of(() -> Measurement.of(1, counts.sent()));

        assertTrue(bound(sent, 3, 3).verdict(1).holds());
        assertFalse(bound(sent, 4, 9).verdict(1).holds());
        assertFalse(bound(sent, 1, 2).verdict(1).holds());
        assertEquals("it was 3.0 messages", bound(sent, 1, 2).verdict(1).explanation());
    }

    private static Bound bound(Metric metric, double least, double most) {
        return new Bound(
                "sent", metric, OptionalDouble.of(least), OptionalDouble.of(most), value -> value + " messages");
    }

    @Test
    void countsMessagesByTypeAndReason() {
        MessageCounts counts = new MessageCounts();

        counts.on(event.set(Kind.SEND, 1, A, A, "m", 1, 10, ""));
        counts.on(event.set(Kind.SEND, 1, A, A, 7, 2, 20, ""));
        counts.on(event.set(Kind.DUPLICATE, 1, A, A, 7, 2, 20, ""));
        counts.on(event.set(Kind.DELIVER, 2, A, A, 7, 2, 20, ""));
        counts.on(event.set(Kind.DROP, 2, A, A, 7, 2, 20, "down"));
        counts.on(event.set(Kind.DROP, 2, A, A, "m", 1, 20, "loss"));
        counts.on(event.set(Kind.TIMER, 2, A, "t"));

        assertEquals(2, counts.sent());
        assertEquals(30, counts.bytes());
        assertEquals(1, counts.duplicated());
        assertEquals(1, counts.delivered());
        assertEquals(2, counts.dropped());
        assertEquals(1, counts.timersFired());
        assertEquals("{Integer=1.0, String=1.0}", counts.sentByType().parts().toString());
        assertEquals("{down=1.0, loss=1.0}", counts.droppedByReason().parts().toString());
    }
}
