package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Aggregate;
import dsim.algorithms.clocks.protocol.ClockObservation.BecameMaster;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Instant;
import java.util.Optional;

/// Follows the clocks of a run. Checks, metrics, answers and pictures read its parts.
public final class ClockHistory implements TraceSink {
    public static final Aggregate<ClockHistory> SHARED = new Aggregate<>(ClockHistory::new);

    /// A master forgets a slave's report when their connection ends.
    private static final ImmutableSet<TraceEvent.Kind> KINDS = Sets.immutableEnumSet(
            Sets.union(MessageSink.CHANGES_AND_MESSAGES, ImmutableSet.of(TraceEvent.Kind.DISCONNECT)));

    private final TrueClocks clocks = new TrueClocks();
    private final UncorrectedClocks uncorrected = new UncorrectedClocks();
    private final Estimates estimates = new Estimates(clocks);
    private final CourseRounds courseRounds = new CourseRounds();
    private final Masters masters = new Masters();
    private boolean hasElectedMaster;
    private boolean hasFault;
    private Optional<Long> firstReadingNanos = Optional.empty();
    private Optional<Round> endedRound = Optional.empty();

    @Override
    public void on(TraceEvent event) {
        clocks.on(event);
        uncorrected.on(event);
        estimates.on(event);
        masters.on(event);
        hasElectedMaster |= event.subject() instanceof BecameMaster;
        hasFault |= event.kind() == TraceEvent.Kind.FAULT || event.kind() == TraceEvent.Kind.CRASH;
        if (firstReadingNanos.isEmpty()
                && (event.subject() instanceof OffsetSeen || event.subject() instanceof BecameMaster)) {
            firstReadingNanos = Optional.of(event.timeNanos());
        }
        endedRound = courseRounds.follow(event);
        if (event.subject() instanceof Corrected corrected && isElectedMaster(event.node())) {
            endedRound = Optional.of(Round.of(event, estimates.usedDifferences(), corrected.by()));
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    public TrueClocks clocks() {
        return clocks;
    }

    public UncorrectedClocks uncorrected() {
        return uncorrected;
    }

    public Estimates estimates() {
        return estimates;
    }

    public CourseRounds courseRounds() {
        return courseRounds;
    }

    /// The round that the latest event has ended, in either version of Berkeley's algorithm.
    public Optional<Round> endedRound() {
        return endedRound;
    }

    /// What a running clock, as it is set now, would have shown when a master first read the clocks. An exercise on
    /// Berkeley's algorithm states all its times for that moment. Empty in a live run.
    public Optional<Instant> timeAtFirstReading(Address node) {
        return clocks.offsetNanos(node)
                .flatMap(offset -> firstReadingNanos.map(nanos -> TraceEvent.EPOCH.plusNanos(nanos + offset)));
    }

    /// When a master first read the clocks.
    public Optional<Long> firstReadingNanos() {
        return firstReadingNanos;
    }

    public boolean isElectedMaster(Address node) {
        return masters.holders().contains(node);
    }

    /// Whether a node has ever been an elected master.
    public boolean hasElectedMaster() {
        return hasElectedMaster;
    }

    public boolean hasFault() {
        return hasFault;
    }
}
