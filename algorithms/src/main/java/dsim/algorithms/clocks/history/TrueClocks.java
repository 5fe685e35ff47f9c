package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.check.Measurement;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/// How far each clock is ahead of true time, as an observer sees it who knows the true time.
public final class TrueClocks {

    public static final Comparator<Address> SCENARIO_ORDER =
            Comparator.comparingInt(Address::index).thenComparing(Comparator.naturalOrder());

    private static final double MILLIS = 1e6;
    private static final long LIVE_NANOS = Duration.ofDays(3650).toNanos();

    /// A clock at one moment.
    ///
    /// @param timeNanos true time since the run began
    /// @param offsetNanos how far the clock is ahead; negative: behind
    /// @param boundNanos how far the node claims to be from the clock that it follows at most; NaN: it claims nothing
    public record Reading(long timeNanos, long offsetNanos, double boundNanos) {

        /// Live, the observer has no better clock than the nodes. Clocks of simulated runs begin near
        /// [TraceEvent#EPOCH].
        public boolean isTrueTimeKnown() {
            return Math.abs(offsetNanos) < LIVE_NANOS;
        }

        public boolean hasBound() {
            return !Double.isNaN(boundNanos);
        }

        long earliestNanos() {
            return hasBound() ? offsetNanos - (long) boundNanos : offsetNanos;
        }

        long latestNanos() {
            return hasBound() ? offsetNanos + (long) boundNanos : offsetNanos;
        }
    }

    private final Map<Address, Reading> first = new HashMap<>();
    private final Map<Address, Reading> running = new LinkedHashMap<>();

    /// The last readings that count for the metrics.
    private final Map<Address, Reading> latest = new TreeMap<>(SCENARIO_ORDER);

    private final Map<Address, Duration> firstCorrections = new HashMap<>();
    private final Set<Address> correctedAgain = new HashSet<>();
    private Optional<TraceEvent> lastCorrection = Optional.empty();
    private boolean hasRestart;

    /// The hosts of the clocks that others follow.
    private final Set<String> references = new HashSet<>();

    /// Nodes that have restarted: their clocks do not count until they are corrected again.
    private final Set<Address> restarted = new HashSet<>();

    /// The spread of the latest readings that count for the metrics.
    private final Spread spread = new Spread();

    private final LargestSkew skew = new LargestSkew();

    void on(TraceEvent event) {
        if (event.subject() instanceof ClockRead read) {
            Reading reading = reading(event, read);
            hasRestart |= first.containsKey(event.node()) && !running.containsKey(event.node());
            first.putIfAbsent(event.node(), reading);
            running.put(event.node(), reading);
            read.claim().ifPresent(claim -> {
                references.add(claim.other().host());
                skew.onReference(claim.other());
            });
            if (reading.isTrueTimeKnown() && !restarted.contains(event.node())) {
                latest.put(event.node(), reading);
                spread.put(event.node(), reading.offsetNanos());
                skew.onReading(event.node(), reading.offsetNanos());
            }
        } else if (event.subject() instanceof Corrected corrected) {
            restarted.remove(event.node());
            lastCorrection = Optional.of(event.copy());
            skew.onCorrection(event.node());
            if (firstCorrections.putIfAbsent(event.node(), corrected.by()) != null) {
                correctedAgain.add(event.node());
            }
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            running.remove(event.node());
            latest.remove(event.node());
            spread.remove(event.node());
            skew.onCrash(event.node());
            if (firstCorrections.containsKey(event.node())) {
                restarted.add(event.node());
            }
        }
    }

    /// The first reading of each clock.
    public Map<Address, Reading> first() {
        return Collections.unmodifiableMap(first);
    }

    /// The last reading of each running clock, in the order in which they started.
    public Map<Address, Reading> running() {
        return Collections.unmodifiableMap(running);
    }

    public Map<Address, Duration> firstCorrections() {
        return Collections.unmodifiableMap(firstCorrections);
    }

    public boolean isCorrectedAgain(Address node) {
        return correctedAgain.contains(node);
    }

    /// Whether the latest event is the first correction of its node's clock.
    public boolean isFirstCorrection(TraceEvent event) {
        return event.subject() instanceof Corrected && !isCorrectedAgain(event.node());
    }

    Optional<TraceEvent> lastCorrection() {
        return lastCorrection;
    }

    /// Whether [#skew] covers all running clocks. It leaves out live clocks, and a restarted clock until its next
    /// correction.
    public boolean isSkewComplete() {
        return !hasRestart && running.size() == latest.size();
    }

    /// How far a running clock was ahead at its last reading. Empty in a live run.
    public Optional<Long> offsetNanos(Address node) {
        return Optional.ofNullable(running.get(node))
                .filter(Reading::isTrueTimeKnown)
                .map(Reading::offsetNanos);
    }

    public static Reading reading(TraceEvent event, ClockRead read) {
        return new Reading(
                event.timeNanos(),
                Duration.between(TraceEvent.EPOCH, read.clock()).toNanos() - event.timeNanos(),
                read.claim().map(claim -> (double) claim.bound().toNanos()).orElse(Double.NaN));
    }

    /// `clock.offset`: the offset of each clock at the end, and the largest absolute one.
    public Measurement offsets() {
        Measurement signed = byNode(Reading::offsetNanos);
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        signed.value().ifPresent(largest -> parts.put("largest-absolute", largest));
        return new Measurement(
                signed.samples(), signed.value(), parts.putAll(signed.parts()).buildKeepingLast());
    }

    /// `clock.bound`: how far each clock claims to be from another one at the end, and the largest of them.
    public Measurement bounds() {
        return byNode(Reading::boundNanos)
                .without(Iterables.filter(
                        latest.keySet(),
                        node -> !firstCorrections.containsKey(node) && !references.contains(node.host())));
    }

    private Measurement byNode(ToDoubleFunction<Reading> nanos) {
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        OptionalDouble largest = OptionalDouble.empty();
        for (Map.Entry<Address, Reading> clock : latest.entrySet()) {
            double millis = nanos.applyAsDouble(clock.getValue()) / MILLIS;
            if (!Double.isNaN(millis)) {
                parts.put(clock.getKey().host(), millis);
                largest = OptionalDouble.of(Math.max(largest.orElse(0), Math.abs(millis)));
            }
        }
        return largest.isEmpty()
                ? Measurement.NONE
                : Measurement.of(latest.size(), largest.getAsDouble(), parts.buildOrThrow());
    }

    /// `clock.skew`: the [largest difference][LargestSkew] between two clocks, and the difference at the end.
    public Measurement skew() {
        double largest = skew.nanos() / MILLIS;
        if (latest.size() >= 2) {
            return Measurement.of(
                    latest.size(), largest, ImmutableMap.of("largest", largest, "end", spread.nanos() / MILLIS));
        }
        return largest == 0 ? Measurement.NONE : Measurement.of(2, largest, ImmutableMap.of("largest", largest));
    }

    /// Whether the clocks show an exercise's times of day. No clock is near the true time then, so errors against it
    /// would say nothing.
    public boolean showTimesOfDay() {
        return !first.isEmpty()
                && first.values().stream()
                        .allMatch(reading -> reading.isTrueTimeKnown()
                                && reading.offsetNanos() >= Duration.ofHours(1).toNanos());
    }
}
