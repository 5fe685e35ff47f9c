package dsim.algorithms.clocks.protocol;

import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithms.clocks.protocol.ClockObservation.Discarded;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.algorithms.clocks.protocol.ClockObservation.Suspicion;
import dsim.algorithms.clocks.wire.CourseFormat;
import dsim.algorithms.clocks.wire.CourseMessage;
import dsim.algorithms.clocks.wire.CourseMessage.AddSeconds;
import dsim.algorithms.clocks.wire.CourseMessage.AskOffset;
import dsim.algorithms.clocks.wire.CourseMessage.SetTo;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// One slave as the [CourseMaster] knows it. The course's messages carry no round number, so this class also recognizes
/// a report that has crossed its correction, and a program that ignores its corrections.
final class ConnectedSlave {
    private static final Duration NOTICEABLE = Duration.ofSeconds(1);
    private static final String CROSSED = "its report does not show the last correction yet";

    /// No clock gains more than a tenth of the time that passes.
    private static final int DRIFT_SHARE = 10;

    /// A time of day on some clock, and the master's uptime at that moment.
    private record ClockTime(Instant time, Duration at) {

        ClockTime plus(Duration shift) {
            return new ClockTime(time.plus(shift), at);
        }

        /// How far another clock is ahead of this clock.
        Duration until(ClockTime other) {
            return Duration.between(time, other.time).minus(other.at.minus(at));
        }

        /// Whether a clock that was set to this time can have shown a reading by now.
        boolean explains(Instant reading, Duration uptime) {
            Duration since = uptime.minus(at);
            return !reading.isBefore(time) && !reading.isAfter(time.plus(since).plus(since.dividedBy(DRIFT_SHARE)));
        }
    }

    private final Address address;
    private final CourseFormat.Dialect dialect;
    private final boolean judgesBySlavesClock;
    private final Context<CourseMessage, ?> context;

    private Duration offset = Duration.ZERO;

    /// The slave's clock, by its last report that counted.
    private ClockTime reported = new ClockTime(Instant.EPOCH, Duration.ZERO);

    /// The master's clock in its last question.
    private ClockTime asked = reported;

    /// The correction that was sent since the last report.
    private Duration correction = Duration.ZERO;

    /// How many corrections the slave has ignored. Once may be a report that was under way.
    private int ignored;

    /// The time that was sent, until a report shows that it has arrived.
    private Optional<ClockTime> unconfirmed = Optional.empty();

    /// Whether a report was discarded since the slave last confirmed a time.
    private boolean isExcused;

    private int openQuestions;

    /// The open questions that were asked before a correction. TCP keeps the order, so their answers arrive first.
    private int outdatedQuestions;

    ConnectedSlave(Address address, CourseMaster.Config config, Context<CourseMessage, ?> context) {
        this.address = address;
        this.dialect = config.format().dialect();
        this.judgesBySlavesClock = config.judgesBySlavesClock();
        this.context = context;
    }

    /// How far the slave's clock was ahead of the master's clock, by its last report that counted.
    Duration offset() {
        return offset;
    }

    void ask() {
        openQuestions++;
        asked = new ClockTime(context.now(), context.uptime());
        context.send(address, new AskOffset(asked.time()));
    }

    /// Takes the answer to a question, and returns whether it counts.
    boolean acceptAnswer(Duration answer) {
        openQuestions = Math.max(0, openQuestions - 1);
        if (outdatedQuestions > 0) {
            outdatedQuestions--;
            context.emit(new Discarded(address, CROSSED));
            return false;
        }
        onReport(answer, asked.plus(answer));
        return true;
    }

    /// Takes a reading of the slave's clock, and returns whether it counts. A report that crosses its correction
    /// repeats a difference that the last round has counted. If further reports lack the correction too, the slave has
    /// not applied it, and they count.
    boolean acceptReport(Instant reading) {
        if (unconfirmed.isEmpty() || unconfirmed.get().explains(reading, context.uptime())) {
            unconfirmed = Optional.empty();
            isExcused = false;
        } else if (!isExcused) {
            isExcused = true;
            context.emit(new Discarded(address, CROSSED));
            return false;
        }
        onReport(Duration.between(context.now(), reading), new ClockTime(reading, context.uptime()));
        return true;
    }

    private void onReport(Duration seen, ClockTime clock) {
        // The offset alone would blame the slave for the moves of the master's own clock since the correction.
        Duration missing = judgesBySlavesClock ? reported.plus(correction).until(clock) : seen;
        boolean isApproaching = isApproaching(missing, clock.at().minus(reported.at()));
        offset = seen;
        reported = clock;
        context.emit(new OffsetSeen(address, offset));
        boolean isApplied = missing.abs().compareTo(correction.abs().dividedBy(2)) < 0;
        if (isApproaching) {
            ignored = 0;
        } else if (correction.abs().compareTo(NOTICEABLE) > 0 && !isApplied && ++ignored == 2) {
            context.emit(new Suspicion(address, "does not apply the corrections"));
        }
        correction = Duration.ZERO;
    }

    /// Whether the clock approaches its target at half the speed of a slewing clock or faster. Answers in whole seconds
    /// cannot show this.
    private boolean isApproaching(Duration missing, Duration elapsed) {
        Duration progress = correction.abs().minus(missing.abs());
        return judgesBySlavesClock
                && dialect == CourseFormat.Dialect.REPORT
                && progress.compareTo(elapsed.dividedBy(2 * DRIFT_SHARE)) > 0;
    }

    /// Tells the slave to move its clock to the average, which is given as an offset from the master's clock.
    void correctTo(Duration mean) {
        correction = mean.minus(offset);
        context.send(
                address,
                dialect == CourseFormat.Dialect.ASK
                        ? new AddSeconds(correction.toSeconds())
                        : new SetTo(context.now().plus(mean)));
    }

    /// Prepares to discard the reports that are under way while the slave is corrected to an average.
    void expectCrossingReports(Duration mean) {
        if (dialect == CourseFormat.Dialect.REPORT) {
            unconfirmed = Optional.of(new ClockTime(context.now().plus(mean), context.uptime()));
        } else if (!offset.isZero()) {
            outdatedQuestions = openQuestions;
        }
    }
}
