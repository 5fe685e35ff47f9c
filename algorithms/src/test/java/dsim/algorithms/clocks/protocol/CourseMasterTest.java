package dsim.algorithms.clocks.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithm.GroupContext;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.protocol.CourseMaster.Average;
import dsim.algorithms.clocks.protocol.CourseMaster.Timer;
import dsim.algorithms.clocks.wire.CourseFormat;
import dsim.algorithms.clocks.wire.CourseMessage;
import dsim.algorithms.clocks.wire.CourseMessage.AddSeconds;
import dsim.algorithms.clocks.wire.CourseMessage.AskOffset;
import dsim.algorithms.clocks.wire.CourseMessage.ClockReport;
import dsim.algorithms.clocks.wire.CourseMessage.Connected;
import dsim.algorithms.clocks.wire.CourseMessage.OffsetReport;
import dsim.algorithms.clocks.wire.CourseMessage.SetTo;
import dsim.algorithms.clocks.wire.Zone;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.ClockAdjusted;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import dsim.testkit.RecordingContext.Effect.TimerSet;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A master with two slaves, whose clocks are 40 s ahead and 10 s behind.
class CourseMasterTest {

    private static final Address AHEAD = Address.of("ahead", 1);
    private static final Address BEHIND = Address.of("behind", 1);

    private final RecordingContext<CourseMessage, Timer> context = new RecordingContext<>(Address.of("master", 1));

    private CourseMaster started(Average average, CourseFormat.Dialect dialect) {
        return started(average, dialect, Adjustment.STEP, /* countOnce= */ true);
    }

    private CourseMaster started(Average average, CourseFormat.Dialect dialect, Adjustment adjust, boolean countOnce) {
        CourseFormat format = new CourseFormat(dialect, new Zone(ZoneOffset.UTC));
        CourseMaster.Config config = new CourseMaster.Config(
                Duration.ofSeconds(4), average, adjust, format, countOnce, /* judgesBySlavesClock= */ true);
        CourseMaster master =
                new CourseMaster(new GroupContext<>("master", config, ImmutableMap.of(), ImmutableMap.of()), context);
        master.onStart();
        return master;
    }

    private CourseMaster afterFirstRound(Average average) {
        return afterFirstRound(started(average, CourseFormat.Dialect.REPORT));
    }

    private CourseMaster afterFirstRound(CourseMaster master) {
        master.onMessage(AHEAD, report(40));
        master.onMessage(BEHIND, report(-10));
        master.onTimer(context.runOut(Timer.ROUND));
        return master;
    }

    private static ClockReport report(int second) {
        return new ClockReport(Instant.ofEpochSecond(second));
    }

    private static Sent setTo(Address slave, int second) {
        return new Sent(slave, new SetTo(Instant.ofEpochSecond(second)));
    }

    @Test
    void reportsItsClockAtTheStartAndThenEverySecond() {
        CourseMaster master = started(Average.CORRECT, CourseFormat.Dialect.REPORT);

        master.onTimer(context.runOut(Timer.SAMPLE));

        assertEquals(
                List.of(
                        new Noted(new ClockRead(Instant.EPOCH, Optional.empty())),
                        new Noted(new ClockRead(Instant.ofEpochSecond(1), Optional.empty()))),
                context.take(Noted.class));
        assertEquals(Duration.ofSeconds(1), context.timers().get(Timer.SAMPLE));
    }

    @Test
    void beginsAfterHalfAnIntervalAndKeepsItsRoundsWithoutSlaves() {
        CourseMaster master = started(Average.CORRECT, CourseFormat.Dialect.REPORT);
        context.take();

        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(Duration.ofSeconds(2), context.uptime());
        assertEquals(List.of(new TimerSet(Timer.ROUND, Duration.ofSeconds(4))), context.take());
    }

    /// The first round is at 2 s. The mean offset is 10 s with the master, and 15 s without it.
    @ParameterizedTest
    @CsvSource({"CORRECT, 12, 12", "MASTER_LEFT_OUT, 17, 2", "SIGN_REVERSED, -13, 2"})
    void sendsTheAverageAndFollowsOnlyTheCorrectAverage(Average average, int sentSecond, int ownSecond) {
        afterFirstRound(average);

        SetTo time = new SetTo(Instant.ofEpochSecond(sentSecond));
        assertEquals(List.of(new Sent(AHEAD, time), new Sent(BEHIND, time)), context.take(Sent.class));
        assertEquals(Instant.ofEpochSecond(ownSecond), context.now());
    }

    @Test
    void doesNotCountADifferenceAgainIfItsReportCrossesTheCorrection() {
        CourseMaster master = afterFirstRound(Average.CORRECT);
        context.take();

        master.onMessage(AHEAD, report(42));
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(List.of(), context.take(Sent.class));
    }

    @Test
    void asksBetweenItsRoundsAndCorrectsInSeconds() {
        CourseMaster master = started(Average.CORRECT, CourseFormat.Dialect.ASK);
        master.onMessage(AHEAD, new Connected());
        master.onTimer(context.runOut(Timer.ROUND));

        master.onTimer(context.runOut(Timer.ASK));
        master.onMessage(AHEAD, new OffsetReport(40));
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(
                List.of(new Sent(AHEAD, new AskOffset(Instant.ofEpochSecond(4))), new Sent(AHEAD, new AddSeconds(-20))),
                context.take(Sent.class));
    }

    /// At 12 s the slave reports 42 s. The mean of +30 s and the master's 0 s is 15 s, and the round is at 16 s.
    @Test
    void countsACrossingReportIfCountOnceIsOff() {
        CourseMaster master = afterFirstRound(
                started(Average.CORRECT, CourseFormat.Dialect.REPORT, Adjustment.STEP, /* countOnce= */ false));
        context.take();

        master.onMessage(AHEAD, report(42));
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(List.of(setTo(AHEAD, 31)), context.take(Sent.class));
    }

    /// The first round sets all clocks to 12 s. The second round is at 16 s, and the silent slave's old offset no
    /// longer counts.
    @Test
    void correctsOnlyTheSlavesThatHaveReportedSinceTheLastRound() {
        CourseMaster master = afterFirstRound(Average.CORRECT);
        context.take();

        master.onMessage(BEHIND, report(12));
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(List.of(setTo(BEHIND, 16)), context.take(Sent.class));
    }

    /// The second round is at 6 s, and uses the mean offset of 15 s again.
    @ParameterizedTest
    @CsvSource({"MASTER_LEFT_OUT, 21", "SIGN_REVERSED, -9"})
    void keepsUsingOldReportsIfItImitatesAPublishedProgram(Average average, int sentSecond) {
        CourseMaster master = afterFirstRound(average);
        context.take();

        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(List.of(setTo(AHEAD, sentSecond), setTo(BEHIND, sentSecond)), context.take(Sent.class));
    }

    /// The mean of +40 s and the master's 0 s is 20 s, and the round is at 2 s.
    @Test
    void countsOnlyTheLatestReportOfASlave() {
        CourseMaster master = started(Average.CORRECT, CourseFormat.Dialect.REPORT);
        master.onMessage(AHEAD, report(100));

        master.onMessage(AHEAD, report(40));
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(List.of(setTo(AHEAD, 22)), context.take(Sent.class));
    }

    /// The mean of −10 s and the master's 0 s is −5 s, and the round is at 2 s.
    @Test
    void leavesADisconnectedSlaveOutOfTheAverage() {
        CourseMaster master = started(Average.CORRECT, CourseFormat.Dialect.REPORT);
        master.onMessage(AHEAD, report(40));
        master.onMessage(BEHIND, report(-10));

        master.onDisconnect(AHEAD, DisconnectReason.RESET);
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(List.of(setTo(BEHIND, -3)), context.take(Sent.class));
    }

    /// A slewed clock runs at most 10 % fast, so it gains 10 ms in each step of 100 ms.
    @Test
    void slewsItsOwnClockInSmallSteps() {
        CourseMaster master = afterFirstRound(
                started(Average.CORRECT, CourseFormat.Dialect.REPORT, Adjustment.SLEW, /* countOnce= */ true));

        master.onTimer(context.runOut(Timer.SLEW));

        ClockAdjusted step = new ClockAdjusted(Duration.ofMillis(10));
        assertEquals(List.of(step, step), context.take(ClockAdjusted.class));
        assertEquals(Duration.ofMillis(2100), context.uptime());
    }

    /// A master that has asked both slaves at 4 s, and has no answer yet.
    private CourseMaster afterFirstQuestions() {
        CourseMaster master = started(Average.CORRECT, CourseFormat.Dialect.ASK);
        master.onMessage(AHEAD, new Connected());
        master.onMessage(BEHIND, new Connected());
        master.onTimer(context.runOut(Timer.ROUND));
        master.onTimer(context.runOut(Timer.ASK));
        context.take();
        return master;
    }

    /// The mean offset is 10 s, so the corrections are 10 − (−10) and 10 − 40 seconds.
    @Test
    void sendsEachSlaveItsOwnCorrectionInTheOrderOfTheAnswers() {
        CourseMaster master = afterFirstQuestions();

        master.onMessage(BEHIND, new OffsetReport(-10));
        master.onMessage(AHEAD, new OffsetReport(40));
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(
                List.of(new Sent(BEHIND, new AddSeconds(20)), new Sent(AHEAD, new AddSeconds(-30))),
                context.take(Sent.class));
        assertEquals(Instant.ofEpochSecond(6 + 10), context.now());
    }

    @Test
    void stopsAskingADisconnectedSlave() {
        CourseMaster master = afterFirstQuestions();

        master.onDisconnect(AHEAD, DisconnectReason.CLOSED);
        master.onTimer(context.runOut(Timer.ROUND));
        master.onTimer(context.runOut(Timer.ASK));

        assertEquals(List.of(new Sent(BEHIND, new AskOffset(Instant.ofEpochSecond(8)))), context.take(Sent.class));
    }

    /// The slave is so slow that it has been asked twice when its first answer arrives.
    @Test
    void discardsTheAnswerToAQuestionFromBeforeTheCorrection() {
        CourseMaster master = afterFirstQuestions();
        master.onTimer(context.runOut(Timer.ROUND));
        master.onTimer(context.runOut(Timer.ASK));
        master.onMessage(AHEAD, new OffsetReport(40));
        master.onTimer(context.runOut(Timer.ROUND));
        context.take();

        master.onMessage(AHEAD, new OffsetReport(40));
        master.onTimer(context.runOut(Timer.ROUND));

        assertEquals(List.of(), context.take(Sent.class));
    }
}
