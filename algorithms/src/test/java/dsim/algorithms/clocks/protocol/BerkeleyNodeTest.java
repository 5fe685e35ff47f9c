package dsim.algorithms.clocks.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Candidacy;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Correct;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Poll;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Refusal;
import dsim.algorithms.clocks.protocol.BerkeleyMessage.Report;
import dsim.algorithms.clocks.protocol.BerkeleyNode.Timer;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.ClockAdjusted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The second of three nodes, alone.
class BerkeleyNodeTest {

    private static final Address FIRST = Address.of("n1", 1);
    private static final Address SELF = Address.of("n2", 1);
    private static final Address THIRD = Address.of("n3", 1);
    private static final BerkeleyNode.Config CONFIG = new BerkeleyNode.Config(
            Optional.empty(),
            Duration.ofSeconds(10),
            Duration.ofHours(1),
            Duration.ofSeconds(1),
            0,
            Adjustment.STEP,
            ClockOrigin.SCENARIO);

    private final RecordingContext<BerkeleyMessage, Timer> context = new RecordingContext<>(SELF);
    private final BerkeleyNode node = new BerkeleyNode(
            new GroupContext<>(
                    "n", CONFIG, ImmutableMap.of("n", ImmutableList.of(FIRST, SELF, THIRD)), ImmutableMap.of()),
            context);

    private void becomeCandidate() {
        node.onStart();
        node.onTimer(context.runOut(Timer.MASTER_TIMEOUT));
    }

    private void becomeMaster() {
        becomeCandidate();
        node.onTimer(context.runOut(Timer.CANDIDACY_OVER));
        context.take();
    }

    @Test
    void givesWayToAnEarlierMaster() {
        becomeMaster();

        node.onMessage(FIRST, new Poll(7));

        assertEquals(List.of(new Sent(FIRST, new Report(7, context.now()))), context.take(Sent.class));
        assertEquals(
                Set.of(Timer.SAMPLE, Timer.MASTER_TIMEOUT), context.timers().keySet());
    }

    @Test
    void refusesALaterMaster() {
        becomeMaster();

        node.onMessage(THIRD, new Poll(7));

        assertEquals(List.of(new Sent(THIRD, new Refusal())), context.take());
        assertEquals(
                Set.of(Timer.SAMPLE, Timer.ROUND, Timer.ANSWER_TIMEOUT),
                context.timers().keySet());
    }

    private void report(Address from, long round, int minutesAhead) {
        node.onMessage(from, new Report(round, context.now().plus(Duration.ofMinutes(minutesAhead))));
    }

    private static Correct correction(long round, int minutes) {
        return new Correct(round, Duration.ofMinutes(minutes), Duration.ZERO);
    }

    /// The average of 0, +25 and −10 minutes is +5 minutes.
    @Test
    void movesAllClocksToTheAverageAsSoonAsAllHaveAnswered() {
        becomeMaster();
        Instant before = context.now();

        report(FIRST, 1, 25);
        report(THIRD, 1, -10);

        assertEquals(
                List.of(new Sent(FIRST, correction(1, -20)), new Sent(THIRD, correction(1, 15))),
                context.take(Sent.class));
        assertEquals(Duration.ofMinutes(5), Duration.between(before, context.now()));
        assertEquals(Set.of(Timer.SAMPLE, Timer.ROUND), context.timers().keySet());
    }

    @Test
    void averagesOnlyTheAnswersOfThePresentRound() {
        becomeMaster();
        report(FIRST, 1, 30);
        node.onTimer(context.runOut(Timer.ANSWER_TIMEOUT));
        context.take();

        node.onTimer(context.runOut(Timer.ROUND));
        report(FIRST, 1, 30);
        report(THIRD, 2, 10);
        node.onTimer(context.runOut(Timer.ANSWER_TIMEOUT));

        assertEquals(
                List.of(new Sent(FIRST, new Poll(2)), new Sent(THIRD, new Poll(2)), new Sent(THIRD, correction(2, -5))),
                context.take(Sent.class));
    }

    @Test
    void appliesOnlyTheCorrectionOfItsReportAndOnlyOnce() {
        node.onStart();
        node.onMessage(FIRST, new Poll(7));

        node.onMessage(THIRD, correction(7, 1));
        node.onMessage(FIRST, correction(6, 2));
        node.onMessage(FIRST, correction(7, 3));
        node.onMessage(FIRST, correction(7, 3));

        assertEquals(List.of(new ClockAdjusted(Duration.ofMinutes(3))), context.take(ClockAdjusted.class));
    }

    @Test
    void refusesARivalAndWithdrawsItsCandidacyWhenItIsRefused() {
        becomeCandidate();

        node.onMessage(THIRD, new Candidacy());
        node.onMessage(THIRD, new Refusal());

        assertEquals(
                List.of(
                        new Sent(FIRST, new Candidacy()),
                        new Sent(THIRD, new Candidacy()),
                        new Sent(THIRD, new Refusal())),
                context.take(Sent.class));
        assertEquals(
                Set.of(Timer.SAMPLE, Timer.MASTER_TIMEOUT), context.timers().keySet());
    }
}
