package dsim.algorithms.clocks;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithms.clocks.ClockObservation.Discarded;
import dsim.algorithms.clocks.ClockObservation.OffsetSeen;
import dsim.algorithms.clocks.ClockObservation.Suspicion;
import dsim.algorithms.clocks.CourseMessage.AddSeconds;
import dsim.algorithms.clocks.CourseMessage.AskOffset;
import dsim.algorithms.clocks.CourseMessage.ClockReport;
import dsim.algorithms.clocks.CourseMessage.Connected;
import dsim.algorithms.clocks.CourseMessage.OffsetReport;
import dsim.algorithms.clocks.CourseMessage.SetTo;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The master of a course's Berkeley lab: slaves connect to it, and it sends each the average time. */
public final class CourseMaster implements Actor<CourseMessage, CourseMaster.Timer> {

    public enum Timer {
        ROUND,
        /** Second dialect: time to ask the slaves, half a round after the correction. Programs of the course read both as one. */
        ASK,
        SAMPLE,
        /** Time for the next small step of a correction. */
        SLEW
    }

    public enum Average {
        /** The average of all clocks. The master follows it too. */
        CORRECT,
        /** The average of the slaves: published programs forget the master's own clock, which stays as it is. */
        MASTER_LEFT_OUT,
        /** As before, and subtracted where it should be added: the most common published program. */
        SIGN_REVERSED
    }

    public record Config(
            @Param(value = "interval between rounds", byDefault = "5s", min = "1ms")
            Duration every,

            @Param(value = "which average the master sends", byDefault = "correct")
            Average average,

            @Param(value = "clock correction method", byDefault = "step")
            Adjustment adjust,

            CourseFormat format,

            @Param(
                    value = "whether a report that crosses its correction is discarded",
                    byDefault = "true",
                    hidden = true)
            boolean countOnce) {}

    private static final Duration NOTICEABLE = Duration.ofSeconds(1);
    private static final String CROSSED = "its report does not show the last correction yet";

    /** No clock gains more than a tenth of the time that passes. */
    private static final int DRIFT_SHARE = 10;

    /** A time of day that the master has sent, and the master's uptime at that moment. */
    private record SentTime(Instant time, Duration at) {

        /** Whether a clock that was set to this time can have shown a reading by now. */
        boolean explains(Instant reading, Duration uptime) {
            Duration since = uptime.minus(at);
            return !reading.isBefore(time) && !reading.isAfter(time.plus(since).plus(since.dividedBy(DRIFT_SHARE)));
        }
    }

    private final Config config;
    private final Context<CourseMessage, Timer> context;
    private final ClockDiscipline<Timer> clock;
    private final Set<Address> slaves = new LinkedHashSet<>();
    private final Map<Address, Duration> offsets = new LinkedHashMap<>();

    /** The correction sent to each slave since its last report. */
    private final Map<Address, Duration> corrections = new LinkedHashMap<>();

    /** How many corrections a slave has ignored. Once may be a report that was under way. */
    private final Map<Address, Integer> ignored = new HashMap<>();

    /** The times that were sent to slaves, until a report shows that they have arrived. */
    private final Map<Address, SentTime> unconfirmed = new HashMap<>();

    /** The slaves of which a report was discarded since they last confirmed a time. */
    private final Set<Address> excused = new HashSet<>();

    /** Second dialect: each slave, once for each question that it has not answered yet. */
    private final Multiset<Address> asked = HashMultiset.create();

    /** The unanswered questions that were asked before a correction. TCP keeps the order, so their answers arrive first. */
    private final Multiset<Address> askedTooEarly = HashMultiset.create();

    public CourseMaster(GroupContext<Config> group, Context<CourseMessage, Timer> context) {
        this.config = group.config();
        this.context = context;
        this.clock = new ClockDiscipline<>(context, config.adjust(), Timer.SAMPLE, Timer.SLEW);
    }

    /** Rounds lie between the reports of slaves that start with the master: a report under way would be old when it counts. */
    @Override
    public void onStart() {
        clock.sample();
        context.setTimer(Timer.ROUND, config.every().dividedBy(2));
    }

    @Override
    public void onMessage(Address from, CourseMessage message) {
        if (message instanceof Connected) {
            slaves.add(from);
        } else if (message instanceof ClockReport report) {
            onReport(from, report.clock());
        } else if (message instanceof OffsetReport report) {
            onAnswer(from, Duration.ofSeconds(report.seconds()));
        }
    }

    private void ask(Address slave) {
        asked.add(slave);
        context.send(slave, new AskOffset(context.now()));
    }

    private void onAnswer(Address slave, Duration offset) {
        asked.remove(slave);
        if (askedTooEarly.remove(slave)) {
            context.emit(new Discarded(slave, CROSSED));
        } else {
            onOffset(slave, offset);
        }
    }

    /**
     * A report that crosses its correction repeats a difference that the last round has counted, so the master discards it. If further
     * reports lack the correction too, the slave has not applied it, and they count.
     */
    private void onReport(Address slave, Instant reading) {
        SentTime sent = unconfirmed.get(slave);
        if (sent == null || sent.explains(reading, context.uptime())) {
            unconfirmed.remove(slave);
            excused.remove(slave);
        } else if (excused.add(slave)) {
            context.emit(new Discarded(slave, CROSSED));
            return;
        }
        onOffset(slave, Duration.between(context.now(), reading));
    }

    private void onOffset(Address slave, Duration offset) {
        slaves.add(slave);
        offsets.put(slave, offset);
        context.emit(new OffsetSeen(slave, offset));
        Duration correction = corrections.remove(slave);
        if (correction != null
                && correction.abs().compareTo(NOTICEABLE) > 0
                && !isApplied(correction, offset)
                && ignored.merge(slave, 1, Integer::sum) == 2) {
            context.emit(new Suspicion(slave, "does not apply the corrections"));
        }
    }

    /** Whether a slave has applied its correction: its clock is now close to this one. */
    private static boolean isApplied(Duration correction, Duration offset) {
        return offset.abs().compareTo(correction.abs().dividedBy(2)) < 0;
    }

    @Override
    public void onDisconnect(Address slave, DisconnectReason why) {
        slaves.remove(slave);
        offsets.remove(slave);
        corrections.remove(slave);
        ignored.remove(slave);
        unconfirmed.remove(slave);
        excused.remove(slave);
        asked.setCount(slave, 0);
        askedTooEarly.setCount(slave, 0);
    }

    private void round() {
        context.setTimer(Timer.ROUND, config.every());
        if (!offsets.isEmpty()) {
            Duration mean = average();
            offsets.forEach((slave, offset) -> corrections.put(slave, mean.minus(offset)));
            offsets.forEach((slave, offset) -> context.send(
                    slave,
                    config.format().dialect() == CourseFormat.Dialect.ASK
                            ? new AddSeconds(mean.minus(offset).toSeconds())
                            : new SetTo(context.now().plus(mean))));
            if (config.average() == Average.CORRECT) {
                if (config.countOnce()) {
                    expectCrossingReports(mean);
                }
                clock.correct(mean);
                offsets.clear();
            }
        }
        if (config.format().dialect() == CourseFormat.Dialect.ASK) {
            context.setTimer(Timer.ASK, config.every().dividedBy(2));
        }
    }

    private void expectCrossingReports(Duration mean) {
        offsets.forEach((slave, offset) -> {
            if (config.format().dialect() == CourseFormat.Dialect.REPORT) {
                unconfirmed.put(slave, new SentTime(context.now().plus(mean), context.uptime()));
            } else if (!offset.isZero()) {
                askedTooEarly.setCount(slave, asked.count(slave));
            }
        });
    }

    private Duration average() {
        return switch (config.average()) {
            case CORRECT ->
                ClockAverage.mean(ImmutableList.<Duration>builder()
                        .addAll(offsets.values())
                        .add(Duration.ZERO)
                        .build());
            case MASTER_LEFT_OUT -> ClockAverage.mean(offsets.values());
            case SIGN_REVERSED -> ClockAverage.mean(offsets.values()).negated();
        };
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case ROUND -> round();
            case ASK -> slaves.forEach(this::ask);
            case SAMPLE -> clock.sample();
            case SLEW -> clock.slew();
        }
    }
}
