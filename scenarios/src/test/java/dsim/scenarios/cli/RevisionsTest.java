package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Algorithm;
import dsim.algorithm.MetricDefinition;
import dsim.check.Condition;
import dsim.check.Measurement;
import dsim.check.MessageCounts;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What an algorithm stored, replayed by later editions of it.
class RevisionsTest {

    private static final String SHORTER = "the alarm rings in time";
    private static final String COUNTED = "an alarm counts once";

    @TempDir
    private Path directory;

    record Config() {}

    record Ring() {}

    private record Alarm(Context<Ring, Ring> context, Duration delay) implements Actor<Ring, Ring> {

        @Override
        public void onStart() {
            context.setTimer(new Ring(), delay);
        }

        @Override
        public void onMessage(Address from, Ring message) {}

        @Override
        public void onTimer(Ring timer) {}
    }

    private static Algorithm.Builder<Config, Ring, Ring> edition(int delayMillis, double weight) {
        return Algorithm.<Config, Ring, Ring>named(
                        "alarm",
                        Config.class,
                        Ring.class,
                        (_, context) -> new Alarm(context, Duration.ofMillis(delayMillis)))
                .summary("rings once")
                .metric(new Aggregate<>(MessageCounts::new)
                        .metric(
                                "alarm.count",
                                MetricDefinition.Unit.COUNT,
                                "alarms",
                                counts -> Measurement.of(1, weight * (double) counts.timersFired())));
    }

    private Shell with(Algorithm.Builder<Config, Ring, Ring> edition) {
        return Shell.in(directory).with(AlgorithmRegistry.of(ImmutableList.of(edition.build())));
    }

    @BeforeEach
    void storeARun() throws IOException {
        Files.writeString(
                directory.resolve("task.yaml"),
                "stop: {at: 1s}\nnodes: {a: {run: alarm}}\nexpect: [{at: end, metric: alarm.count, min: 2}]\n");
        with(edition(20, 2)).run("run", "task.yaml", "--out", "old").assertSays(ExitCode.OK);
    }

    @Test
    void leaveAnUnaffectedRunIdentical() {
        Shell later = with(edition(20, 2).revision(2, SHORTER));

        later.run("replay", "old").assertSays(ExitCode.OK, "identical: ");
        later.run("replay", "old", "--against", "task.yaml").assertSays(ExitCode.OK, "1 of 1 records accepted");
    }

    @Test
    void areNamedIfTheEventsDiffer() {
        Shell later = with(edition(10, 2).revision(2, SHORTER));

        later.run("replay", "old").assertSays(ExitCode.DIVERGED, "alarm, revision 2: " + SHORTER, "alarm.count 2 2");
        later.run("replay", "old", "--against", "task.yaml").assertSays(ExitCode.DIVERGED, "not verifiable", SHORTER);
    }

    @Test
    void areNamedIfACorrectedCheckEndsTheRunEarlier() throws IOException {
        Files.writeString(
                directory.resolve("wait.yaml"),
                "stop: {done-between: 10ms..1s}\nnodes: {a: {run: alarm}}\nexpect: [{finally: ready}]\n");
        with(withCheck(false)).run("run", "wait.yaml", "--out", "waited");

        Shell later = with(withCheck(true).revision(2, "an alarm is always ready", "ready"));

        later.run("replay", "waited").assertSays(ExitCode.OK, "identical", "alarm, revision 2");
        later.run("run", "wait.yaml", "--out", "waited").assertSays(ExitCode.DIVERGED, "alarm, revision 2");
    }

    private static Algorithm.Builder<Config, Ring, Ring> withCheck(boolean holds) {
        return edition(500, 2)
                .check(
                        "ready",
                        "the alarm is ready",
                        _ -> Condition.of(new MessageCounts(), _ -> holds, _ -> "1 alarm"));
    }

    @Test
    void areNamedIfARecordingDiffers() {
        try (Running live = with(edition(20, 2))
                .start("live", "run", "task.yaml", "--record", "old.rec", "--for", Running.PATIENCE)) {
            live.records(directory.resolve("old.rec"), "\"input\": \"timer\"");
        }

        with(edition(20, 2).revision(2, SHORTER)).run("replay", "old.rec").assertSays(ExitCode.OK, "identical: ");
        with(edition(20, 1).revision(2, COUNTED, "alarm.count"))
                .run("replay", "old.rec")
                .assertSays(ExitCode.OK, COUNTED);
        with(edition(10, 2).revision(2, SHORTER)).run("replay", "old.rec").assertSays(ExitCode.DIVERGED, SHORTER);
    }

    @Test
    void areNamedIfAMetricDiffers() {
        Shell later = with(edition(20, 1).revision(2, COUNTED, "alarm.count"));

        later.run("replay", "old")
                .assertSays(
                        ExitCode.OK,
                        "identical: ",
                        COUNTED,
                        "alarm.count was 2 and is 1",
                        "after the corrections above");
        later.run("replay", "old", "--against", "task.yaml").assertSays(ExitCode.DIVERGED, "not verifiable", COUNTED);
    }

    @Test
    void explainOnlyWhatTheyName() {
        with(edition(20, 3).revision(2, COUNTED, "timers.fired"))
                .run("replay", "old")
                .assertSays(ExitCode.DIVERGED, "no declared correction", "alarm.count 2 3");
    }

    @Test
    void areCarriedByRecords() {
        with(edition(10, 2).revision(2, SHORTER)).run("run", "task.yaml", "--out", "new");

        with(edition(20, 2)).run("replay", "new").assertSays(ExitCode.DIVERGED, "recorded with revision 2 of alarm");
    }

    @Test
    void areNumberedWithoutGaps() {
        Algorithm.Builder<Config, Ring, Ring> first = edition(20, 2);

        assertThrows(IllegalArgumentException.class, () -> first.revision(3, SHORTER));
    }
}
