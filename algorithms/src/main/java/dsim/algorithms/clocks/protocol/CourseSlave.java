package dsim.algorithms.clocks.protocol;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithm.Corrects;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.clocks.protocol.ClockObservation.MasterDisconnected;
import dsim.algorithms.clocks.protocol.ClockObservation.Suspicion;
import dsim.algorithms.clocks.wire.CourseFormat;
import dsim.algorithms.clocks.wire.CourseMessage;
import dsim.algorithms.clocks.wire.CourseMessage.AddSeconds;
import dsim.algorithms.clocks.wire.CourseMessage.AskOffset;
import dsim.algorithms.clocks.wire.CourseMessage.ClockReport;
import dsim.algorithms.clocks.wire.CourseMessage.Connected;
import dsim.algorithms.clocks.wire.CourseMessage.OffsetReport;
import dsim.algorithms.clocks.wire.CourseMessage.SetTo;
import java.time.Duration;
import java.time.Instant;

/// A slave of a course's Berkeley lab: it connects to the master, reports its clock and applies the correction that it
/// receives.
public final class CourseSlave implements Actor<CourseMessage, CourseSlave.Timer> {

    public enum Timer {
        /// Time to report the clock to the master.
        REPORT,
        /// Time to report the clock to the observer.
        SAMPLE,
        /// Time for the next small step of a correction.
        SLEW,
        /// Time to call a master in another process again, which may have been started meanwhile.
        RECONNECT
    }

    public record Config(
            @Param(value = "the master", byDefault = "master", position = 1)
            Address master,

            @Param(value = "interval between reports", byDefault = "5s", min = "1ms")
            Duration every,

            @Param(value = "error added to the clock it reports", byDefault = "0s", min = "-87600h", max = "2190000h")
            Duration offset,

            @Param(value = "clock correction method", byDefault = "step")
            Adjustment adjust,

            CourseFormat format,

            @Param(value = "whether the clock is first read after TCP's handshake", byDefault = "true")
            @SetByDsim
            @Corrects(revision = 2)
            boolean connectFirst,

            @Corrects(revision = 3) boolean needsSteadySwing,

            @Param(value = "who has chosen the clock's setting; --clock records it", byDefault = "scenario") @SetByDsim
            ClockOrigin clockFrom) {}

    private final Config config;
    private final HostContext<CourseMessage, Timer> context;
    private final ClockDiscipline<Timer> clock;
    private final SwingDetector swings;

    public CourseSlave(GroupContext<Config> group, Context<CourseMessage, Timer> context) {
        this.config = group.config();
        this.context = HostContext.of(context);
        this.clock = new ClockDiscipline<>(context, config.adjust(), Timer.SAMPLE, Timer.SLEW);
        this.swings = new SwingDetector(config.needsSteadySwing());
    }

    @Override
    public void onStart() {
        if (context.restoredState().isEmpty()) {
            context.adjustClock(config.offset());
            context.persist(true);
        }
        clock.sample();
        connect();
    }

    private void connect() {
        if (config.format().dialect() == CourseFormat.Dialect.ASK) {
            context.send(config.master(), new Connected());
        } else if (config.connectFirst()) {
            context.connect(config.master(), Timer.REPORT);
        } else {
            report();
        }
    }

    private void report() {
        context.send(config.master(), new ClockReport(context.now()));
        context.setTimer(Timer.REPORT, config.every());
        swings.onReport();
    }

    @Override
    public void onMessage(Address master, CourseMessage message) {
        Instant now = context.now();
        switch (message) {
            case SetTo time -> correct(master, Duration.between(now, time.time()));
            case AddSeconds correction -> correct(master, Duration.ofSeconds(correction.seconds()));
            case AskOffset ask -> {
                context.send(
                        master,
                        new OffsetReport(
                                Duration.between(ask.masterClock(), now).toSeconds()));
                swings.onReport();
            }
            case Connected _, OffsetReport _, ClockReport _ -> {} // only the master handles these
        }
    }

    private void correct(Address master, Duration by) {
        swings.onCorrection(by).ifPresent(mistake -> context.emit(new Suspicion(master, mistake)));
        clock.correct(by);
    }

    @Override
    public void onDisconnect(Address master, DisconnectReason why) {
        context.cancelTimer(Timer.REPORT);
        context.emit(new MasterDisconnected(master, context.describe(why)));
        if (context.adaptsToOtherProcesses()) {
            context.setTimer(Timer.RECONNECT, config.every());
        }
    }

    @Override
    public void onTimer(Timer timer) {
        switch (timer) {
            case REPORT -> report();
            case RECONNECT -> connect();
            case SAMPLE -> clock.sample();
            case SLEW -> clock.slew();
        }
    }
}
