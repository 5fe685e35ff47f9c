package dsim.algorithms.clocks.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Corrects;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.clocks.wire.CourseFormat;
import dsim.algorithms.clocks.wire.CourseMessage;
import dsim.algorithms.clocks.wire.CourseMessage.AddSeconds;
import dsim.algorithms.clocks.wire.CourseMessage.AskOffset;
import dsim.algorithms.clocks.wire.CourseMessage.ClockReport;
import dsim.algorithms.clocks.wire.CourseMessage.Connected;
import dsim.algorithms.clocks.wire.CourseMessage.OffsetReport;
import dsim.algorithms.clocks.wire.CourseMessage.SetTo;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The master of a course's Berkeley lab: slaves connect to it, and it sends each the average time.
public final class CourseMaster implements Actor<CourseMessage, CourseMaster.Timer> {

    public enum Timer {
        ROUND,
        /// Time to ask the slaves, in the second dialect. It comes half a round after the correction, because the
        /// course's programs would otherwise read both messages as one.
        ASK,
        SAMPLE,
        /// Time for the next small step of a correction.
        SLEW
    }

    public enum Average {
        /// The average of all clocks. The master follows it too.
        CORRECT,
        /// The average of the slaves: published programs forget the master's own clock, which stays as it is.
        MASTER_LEFT_OUT,
        /// As before, and subtracted where it should be added: the most common published program.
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

            @Param(value = "whether a report that crosses its correction is discarded", byDefault = "true")
            @SetByDsim
            @Corrects(revision = 2)
            boolean countOnce,

            @Corrects(revision = 3) boolean judgesBySlavesClock) {}

    private final Config config;
    private final Context<CourseMessage, Timer> context;
    private final ClockDiscipline<Timer> clock;
    private final Map<Address, ConnectedSlave> slaves = new LinkedHashMap<>();

    /// The slaves whose offsets count in the next round, in the order of their reports.
    private final Set<ConnectedSlave> reported = new LinkedHashSet<>();

    public CourseMaster(GroupContext<Config> group, Context<CourseMessage, Timer> context) {
        this.config = group.config();
        this.context = context;
        this.clock = new ClockDiscipline<>(context, config.adjust(), Timer.SAMPLE, Timer.SLEW);
    }

    /// Starts the first round after half a period. Rounds then fall between the reports of slaves that start with the
    /// master, so no report is still on its way when the master averages.
    @Override
    public void onStart() {
        clock.sample();
        context.setTimer(Timer.ROUND, config.every().dividedBy(2));
    }

    @Override
    public void onMessage(Address from, CourseMessage message) {
        switch (message) {
            case Connected _ -> slave(from);
            case ClockReport report -> {
                if (slave(from).acceptReport(report.clock())) {
                    reported.add(slave(from));
                }
            }
            case OffsetReport answer -> {
                if (slave(from).acceptAnswer(Duration.ofSeconds(answer.seconds()))) {
                    reported.add(slave(from));
                }
            }
            case AskOffset _, AddSeconds _, SetTo _ -> {} // only slaves handle these
        }
    }

    /// The slave at an address. A new slave is registered.
    private ConnectedSlave slave(Address address) {
        return slaves.computeIfAbsent(address, _ -> new ConnectedSlave(address, config, context));
    }

    @Override
    public void onDisconnect(Address slave, DisconnectReason why) {
        reported.remove(slaves.remove(slave));
    }

    private void round() {
        context.setTimer(Timer.ROUND, config.every());
        if (!reported.isEmpty()) {
            Duration mean =
                    average(reported.stream().map(ConnectedSlave::offset).toList());
            reported.forEach(slave -> slave.correctTo(mean));
            if (config.average() == Average.CORRECT) {
                if (config.countOnce()) {
                    reported.forEach(slave -> slave.expectCrossingReports(mean));
                }
                clock.correct(mean);
                reported.clear();
            }
        }
        if (config.format().dialect() == CourseFormat.Dialect.ASK) {
            context.setTimer(Timer.ASK, config.every().dividedBy(2));
        }
    }

    private Duration average(List<Duration> offsets) {
        return switch (config.average()) {
            case CORRECT ->
                ClockAverage.mean(ImmutableList.<Duration>builder()
                        .addAll(offsets)
                        .add(Duration.ZERO)
                        .build());
            case MASTER_LEFT_OUT -> ClockAverage.mean(offsets);
            case SIGN_REVERSED -> ClockAverage.mean(offsets).negated();
        };
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case ROUND -> round();
            case ASK -> slaves.values().forEach(ConnectedSlave::ask);
            case SAMPLE -> clock.sample();
            case SLEW -> clock.slew();
        }
    }
}
