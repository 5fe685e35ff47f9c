package dsim.scenarios.run.trail;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.Operation;
import dsim.check.Verdict;
import dsim.scenarios.model.Scenario;
import dsim.sim.socket.ConnectionSink;
import dsim.trace.Payload;
import dsim.trace.Snapshot;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/// Keeps the events that a [Trail] may need. Of a long run, it keeps the latest events before the first failure.
///
/// Keeping every message slows a run of actors down by about a quarter. So the recorder gives up on the messages of a
/// very long run of actors. If such a run fails, the caller may repeat it with the recorder [#until].
public final class TrailRecorder implements ConnectionSink {

    private static final int EVENTS_BETWEEN_POLLS = 1024;
    private static final int EVENTS_OF_ACTORS_MAX = 250_000;

    /// Reading the fields of a node after each step costs more than keeping its messages, so the recorder stops
    /// earlier.
    private static final int EVENTS_WITH_FIELDS_MAX = 20_000;

    private static final ImmutableSet<Kind> KINDS = Sets.immutableEnumSet(Sets.union(
            STATE_CHANGES,
            ImmutableSet.of(
                    Kind.SEND, Kind.DELIVER, Kind.DROP, Kind.TIMER, Kind.ACTION, Kind.DISCONNECT, Kind.PERSIST)));

    private static final ImmutableSet<Kind> INPUTS =
            Sets.immutableEnumSet(Kind.START, Kind.DELIVER, Kind.TIMER, Kind.ACTION, Kind.DISCONNECT);

    private final boolean checksHistory;
    private final BooleanSupplier hasFailed;
    private final List<TraceEvent> operations = new ArrayList<>();

    /// Messages and timers are kept apart from the changes of state, which they would soon push out.
    private final EventRing traffic = new EventRing();

    private final EventRing changes = new EventRing();
    private final Map<Address, Object> persisted = new HashMap<>();
    private Function<Payload, String> reader = Payload::text;
    private Function<Payload, List<Payload>> writes = List::of;
    private boolean isAfterFailure;
    private boolean hasGivenUp;
    private long eventsMax;
    private long eventsWithFieldsMax;
    private long untilNanos = Long.MAX_VALUE;

    /// The time of the first event that was left out, because a check had failed before.
    private long leftOutNanos = Long.MAX_VALUE;

    /// The time of the first step whose fields were not read.
    private long fieldsLeftOutNanos = Long.MAX_VALUE;

    private long lastIndex;
    private long lastInputIndex;
    private long count;

    /// A listener of a run that also gets the events of its repetition, for example to show the progress.
    public interface Follower extends TraceSink {

        /// Announces that the run begins again.
        default void onRepetition() {}
    }

    /// Creates the recorder of a run.
    ///
    /// @param hasFailed whether a check of the run has failed already
    public TrailRecorder(Scenario scenario, BooleanSupplier hasFailed) {
        this.checksHistory = scenario.claims().stream()
                .anyMatch(claim -> claim.isOfSafety() && claim.judgedCheck().isEmpty());
        this.hasFailed = hasFailed;
        this.eventsMax = scenario.hasPrograms() ? Long.MAX_VALUE : EVENTS_OF_ACTORS_MAX;
        this.eventsWithFieldsMax = scenario.hasPrograms() ? Long.MAX_VALUE : EVENTS_WITH_FIELDS_MAX;
    }

    /// Creates a recorder that never gives up, for a run whose time of failure is known.
    public static TrailRecorder until(Scenario scenario, long failureNanos) {
        TrailRecorder recorder = new TrailRecorder(scenario, () -> false);
        recorder.eventsMax = Long.MAX_VALUE;
        recorder.eventsWithFieldsMax = Long.MAX_VALUE;
        recorder.untilNanos = failureNanos;
        return recorder;
    }

    /// Creates the recorder of a live run. That run cannot be repeated, so its fields are read like its messages.
    public static TrailRecorder live(Scenario scenario, BooleanSupplier hasFailed) {
        TrailRecorder recorder = new TrailRecorder(scenario, hasFailed);
        recorder.eventsWithFieldsMax = recorder.eventsMax;
        return recorder;
    }

    /// Whether the messages and the nodes' fields before a given time were kept.
    public boolean hasMessagesBefore(long nanos) {
        return !hasGivenUp
                && nanos < fieldsLeftOutNanos
                && nanos <= leftOutNanos
                && (!traffic.isFull()
                        || traffic.steps()
                                .findFirst()
                                .filter(oldest -> oldest.atNanos() < nanos)
                                .isPresent());
    }

    /// The index of the event that has called the latest handler.
    public long lastInputIndex() {
        return lastInputIndex;
    }

    /// Whether a trail needs nothing from a given time on. A failed check of a history may quote later operations.
    public boolean isCompleteAt(long nanos) {
        return nanos > untilNanos && !checksHistory;
    }

    /// Sets the functions that restore a program's message, since an event may contain only a shortened text or a part
    /// of a write.
    public void readWith(Function<Payload, String> wholeText, Function<Payload, List<Payload>> writesEndingIn) {
        reader = wholeText;
        writes = writesEndingIn;
    }

    @Override
    public void on(TraceEvent event) {
        lastIndex = event.index();
        if (INPUTS.contains(event.kind())) {
            lastInputIndex = lastIndex;
        }
        if (++count % EVENTS_BETWEEN_POLLS == 0) {
            isAfterFailure = hasFailed.getAsBoolean();
            if (count > eventsMax && !isAfterFailure && !hasGivenUp) {
                hasGivenUp = true;
                traffic.clear();
            }
        }
        switch (event.kind()) {
            case PERSIST -> persisted.put(event.node(), event.subject());
            case OBSERVATION -> {
                if (checksHistory && event.subject() instanceof Operation) {
                    operations.add(event.copy());
                }
                if (!(event.subject() instanceof Snapshot snapshot) || hasNewFields(snapshot, event)) {
                    keep(changes, event);
                }
            }
            case CRASH -> {
                Object state = persisted.get(event.node());
                if (state != null) {
                    keep(changes, new TraceEvent().set(Kind.PERSIST, event.timeNanos(), event.node(), state));
                }
                keep(changes, event);
            }
            case START, PAUSE, RESUME -> keep(changes, event);
            default -> keepTraffic(event);
        }
    }

    private boolean hasNewFields(Snapshot snapshot, TraceEvent event) {
        if (count > eventsWithFieldsMax) {
            fieldsLeftOutNanos = Math.min(fieldsLeftOutNanos, event.timeNanos());
            return false;
        }
        return snapshot.hasChanges();
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        keepTraffic(drop);
    }

    @Override
    public void onIncident(long timeNanos, Address node, Address peer, Incident incident) {
        keepTraffic(new TraceEvent().set(Kind.DISCONNECT, timeNanos, node, peer, incident, 0, 0, incident.name()));
    }

    private void keepTraffic(TraceEvent event) {
        if (!hasGivenUp) {
            keep(traffic, event);
        }
    }

    private void keep(EventRing ring, TraceEvent event) {
        if (event.timeNanos() <= untilNanos && (!isAfterFailure || !ring.isFull())) {
            ring.add(event, lastIndex);
        } else {
            leftOutNanos = Math.min(leftOutNanos, event.timeNanos());
        }
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    /// A step for each kept event, oldest first. The parts of a split write are joined, unless a part has caused the
    /// failure. If the nodes' fields were not read up to the failure, their earlier values are left out too, because
    /// they would look like the last ones.
    List<Step> steps(Verdict failure) {
        Stream<Step> ofState = changes.steps()
                .filter(step -> failure.atNanos() < fieldsLeftOutNanos || !(step.event.subject() instanceof Snapshot));
        return new SplitWrites(writes, failure)
                .joined(Stream.concat(ofState, traffic.steps())
                        .sorted(Step.IN_ORDER)
                        .toList());
    }

    List<QuotedOperation> operationsQuotedBy(Verdict failure) {
        return QuotedOperation.of(failure, operations);
    }

    String wholeText(Payload message) {
        return reader.apply(message);
    }
}
