package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.BecameMaster;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.GaveWay;
import dsim.algorithms.clocks.protocol.ClockObservation.NoEstimate;
import dsim.algorithms.clocks.wire.PythonTime;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.check.Measurement;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Compares each estimate of a server's clock with what that clock truly showed: `within-bound` and `clock.error`. A
/// server's clock is taken to run right while an answer is under way; its own drift then is allowed for.
public final class EstimateErrors implements Condition, StateSink {

    private static final double MILLIS = 1e6;

    /// Answers that are still under way are among the latest.
    private static final int ANSWERS_MAX = 20_000;

    private record Attempt(Estimated estimate, long errorNanos) {}

    private final double maxDrift;
    private final Supplier<ImmutableList<Address>> uncorrected;
    private final Map<String, Map<Instant, Long>> answeredAtNanos = new HashMap<>();
    private Optional<String> outside = Optional.empty();
    private Address node = TraceEvent.noNode();
    private long estimates;

    /// The estimates that each node will use for its next correction, by the estimated clock.
    private final Map<Address, Map<Address, Attempt>> candidates = new HashMap<>();

    private final Set<Address> masters = new HashSet<>();
    private final LongSummaryStatistics usedErrors = new LongSummaryStatistics();
    private long largest;
    private long largestBound;

    /// Creates a condition.
    ///
    /// @param maxDriftPpm the largest drift that the clients allow for
    public EstimateErrors(double maxDriftPpm) {
        this(maxDriftPpm, new UncorrectedClocks(), ImmutableSet.of());
    }

    /// Creates a condition that is vacuous while one of the given nodes runs with a clock that it has never corrected.
    public EstimateErrors(double maxDriftPpm, UncorrectedClocks clocks, Set<Address> nodes) {
        this.uncorrected = () -> clocks.among(nodes);
        this.maxDrift = maxDriftPpm / 1e6;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof ClockRead read) {
            Map<Instant, Long> answers =
                    answeredAtNanos.computeIfAbsent(event.node().host(), _ -> new LinkedHashMap<>());
            answers.put(read.clock(), event.timeNanos());
            // Several readings may have the same text. The latest cannot precede the request that it answers.
            answers.put(PythonTime.asSent(read.clock()), event.timeNanos());
            while (answers.size() > ANSWERS_MAX) {
                answers.remove(answers.keySet().iterator().next());
            }
        } else if (event.subject() instanceof Estimated estimated) {
            Map<Instant, Long> answers =
                    answeredAtNanos.getOrDefault(estimated.server().host(), ImmutableMap.of());
            Long answeredAt = answers.get(estimated.serverClock());
            if (answeredAt != null) {
                compare(event, estimated, event.timeNanos() - answeredAt);
            }
        } else if (event.subject() instanceof Corrected) {
            candidates.getOrDefault(event.node(), ImmutableMap.of()).values().forEach(this::use);
            candidates.remove(event.node());
        } else if (event.subject() instanceof BecameMaster) {
            masters.add(event.node());
        } else if (event.subject() instanceof NoEstimate
                || event.subject() instanceof GaveWay
                || event.kind() == TraceEvent.Kind.CRASH) {
            candidates.remove(event.node());
        }
    }

    private void use(Attempt attempt) {
        usedErrors.accept(attempt.errorNanos());
        largestBound = Math.max(largestBound, attempt.estimate().bound().toNanos());
    }

    /// A client keeps the attempt with the shortest round trip, a master the latest answer.
    private void offer(Address estimator, Attempt attempt) {
        Map<Address, Attempt> byClock = candidates.computeIfAbsent(estimator, _ -> new HashMap<>());
        Estimated estimate = attempt.estimate();
        Attempt kept = byClock.get(estimate.server());
        if (kept == null
                || masters.contains(estimator)
                || estimate.roundTrip().compareTo(kept.estimate().roundTrip()) < 0) {
            byClock.put(estimate.server(), attempt);
        }
    }

    private void compare(TraceEvent event, Estimated estimated, long underWayNanos) {
        Instant estimate = estimated.own().plus(estimated.offset());
        Instant truth = estimated.serverClock().plusNanos(underWayNanos);
        long error = Duration.between(truth, estimate).abs().toNanos();
        estimates++;
        largest = Math.max(largest, error);
        offer(event.node(), new Attempt(estimated, error));
        long allowed = estimated.bound().toNanos() + (long) StrictMath.ceil(maxDrift * underWayNanos) + 1;
        if (error > allowed && outside.isEmpty()) {
            node = event.node();
            outside = Optional.of("an estimate by " + node.host() + " is wrong by "
                    + ClockText.seconds(Duration.ofNanos(error)) + " s, but it claims an error of at most "
                    + ClockText.seconds(estimated.bound()) + " s");
        }
    }

    @Override
    public boolean holds() {
        return outside.isEmpty();
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(estimates, "estimate", uncorrected.get()));
    }

    @Override
    public String explanation() {
        return outside.orElseGet(() -> estimates == 0
                ? "no clock was estimated"
                : Numbers.counted(estimates, "estimate") + ", the largest error "
                        + ClockText.seconds(Duration.ofNanos(largest)) + " s");
    }

    @Override
    public Address node() {
        return node;
    }

    /// The mean error of the estimates that were used, in milliseconds; beside it the largest error and the largest
    /// bound.
    public Measurement errors() {
        double mean = usedErrors.getAverage() / MILLIS;
        return usedErrors.getCount() == 0
                ? Measurement.NONE
                : Measurement.of(
                        usedErrors.getCount(),
                        mean,
                        ImmutableMap.of(
                                "mean",
                                mean,
                                "largest",
                                usedErrors.getMax() / MILLIS,
                                "largest-bound",
                                largestBound / MILLIS));
    }

    @Override
    public String advice() {
        return "Make sure that a node can read the clock of another node";
    }
}
