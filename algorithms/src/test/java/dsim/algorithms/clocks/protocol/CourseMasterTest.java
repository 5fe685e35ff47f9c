package dsim.algorithms.clocks.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.GroupContext;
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
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master with two slaves, whose clocks are 40 s ahead and 10 s behind. */
class CourseMasterTest {

    private static final Address AHEAD = Address.of("ahead", 1);
    private static final Address BEHIND = Address.of("behind", 1);

    private final RecordingContext<CourseMessage, Timer> context = new RecordingContext<>(Address.of("master", 1));

    private CourseMaster started(Average average, CourseFormat.Dialect dialect) {
        CourseFormat format = new CourseFormat(dialect, new Zone(ZoneOffset.UTC));
        CourseMaster.Config config =
                new CourseMaster.Config(Duration.ofSeconds(4), average, Adjustment.STEP, format, true);
        CourseMaster master =
                new CourseMaster(new GroupContext<>("master", config, ImmutableMap.of(), ImmutableMap.of()), context);
        master.onStart();
        return master;
    }

    private CourseMaster afterFirstRound(Average average) {
        CourseMaster master = started(average, CourseFormat.Dialect.REPORT);
        master.onMessage(AHEAD, new ClockReport(Instant.ofEpochSecond(40)));
        master.onMessage(BEHIND, new ClockReport(Instant.ofEpochSecond(-10)));
        master.onTimer(context.runOut(Timer.ROUND));
        return master;
    }

    /** The first round is at 2 s. The mean offset is 10 s with the master, and 15 s without it. */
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

        master.onMessage(AHEAD, new ClockReport(Instant.ofEpochSecond(42)));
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
}
