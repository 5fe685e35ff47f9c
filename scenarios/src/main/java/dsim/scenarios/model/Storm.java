package dsim.scenarios.model;

import static dsim.scenarios.model.RandomFaults.logUniform;
import static dsim.scenarios.model.RandomFaults.millis;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.FaultSchedule.Entry;
import dsim.fault.Target;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.model.Chaos.Kind;
import dsim.scenarios.model.RandomFaults.Named;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Draws the faults of a storm. Each seed has two to four habits. A habit is a kind of fault, a target, a duration and a pace, such as
 * "crash the leader for 2 ms about every second". Many bugs need the same thing to go wrong several times in a row, which independent
 * faults rarely achieve. In two seeds of three, the network is also unreliable throughout.
 *
 * <p>All times are shares of the window, because the timeouts of the programs are unknown, but a run is usually many timeouts long.
 */
final class Storm {

    /** A habit repeats between this often and {@link #REPETITIONS_MAX} times, unless its faults have to last too long for that. */
    private static final int REPETITIONS_MIN = 5;

    private static final int REPETITIONS_MAX = 32;

    /** A node that is down only this long has lost its memory, but the other nodes have not noticed anything. */
    private static final double BRIEF_NANOS = 2e6;

    /** How much later than the usual datagrams the very late datagrams may arrive. */
    private static final int LATE_FACTOR = 15;

    private static final int SPELLS_MAX = 8;

    private final Chaos chaos;
    private final RandomFaults faults;
    private final double windowNanos;

    Storm(Chaos chaos) {
        this.chaos = chaos;
        this.faults = new RandomFaults(chaos);
        this.windowNanos = nanos(chaos.to().minus(chaos.from()));
    }

    /** The faults of each habit. The unreliable network comes last, as if it were one more habit. */
    ImmutableList<ImmutableList<Entry>> draw(Seed seed) {
        StreamKey key = StreamKey.of(seed, "storm");
        Rng rng = new Rng(key);
        ImmutableList.Builder<ImmutableList<Entry>> habits = ImmutableList.builder();
        long count = rng.between(2, 4);
        for (long i = 0; i < count; i++) {
            habits.add(habit(new Rng(key.with(i)), i == 0));
        }
        if (rng.below(3) > 0) {
            habits.add(unreliableNetwork(rng));
        }
        return habits.build();
    }

    private ImmutableList<Entry> habit(Rng rng, boolean isFirst) {
        Kind kind = kind(rng);
        Supplier<Named> targets = targets(rng, isFirst);
        double shortest = nanos(chaos.lasting().low());
        double longest = nanos(chaos.lasting().high());
        double fastest = Math.max(windowNanos / REPETITIONS_MAX, 2 * shortest);
        double slowest = Math.max(windowNanos / REPETITIONS_MIN, longest < windowNanos ? longest : 0);
        double pace = logUniform(rng, fastest, Math.max(fastest, slowest));
        boolean isBrief = kind.faultKind().takesDown() && rng.chance(0.5);
        double typical = isBrief ? BRIEF_NANOS : pace * logUniform(rng, 0.2, 0.8);
        double lastStart = windowNanos - shortest;
        ImmutableList.Builder<Entry> entries = ImmutableList.builder();
        for (double start = Math.min(pace, lastStart) * rng.nextDouble();
                start <= lastStart;
                start += about(pace, rng)) {
            Duration at = chaos.from().plusMillis((long) (start / 1e6));
            Duration lasting = Comparators.max(
                    chaos.lasting().low(),
                    millis(Math.min(about(typical, rng), Math.min(longest, windowNanos - start))));
            entries.add(fault(kind, at, lasting, targets.get(), rng));
        }
        return entries.build();
    }

    private Kind kind(Rng rng) {
        List<Kind> weighted = chaos.kinds().stream()
                .flatMap(kind -> Collections.nCopies(weight(kind), kind).stream())
                .toList();
        return rng.pick(weighted.isEmpty() ? chaos.kinds().asList() : weighted);
    }

    /** How often a kind becomes a habit. A kind without weight acts through the unreliable network, unless there is no other kind. */
    private static int weight(Kind kind) {
        return switch (kind) {
            case CRASH, POWER_LOSS, PARTITION -> 6;
            case PAUSE, CUT -> 3;
            case SLOW, LOSS, CLOCK -> 1;
            case DUPLICATE, REORDER -> 0;
        };
    }

    /** A habit hits the holders of a role, or a random node each time, or sometimes a random half of the nodes. */
    private Supplier<Named> targets(Rng rng, boolean isFirst) {
        if (!chaos.roles().isEmpty() && (isFirst || rng.chance(0.5))) {
            Named role = faults.role(rng);
            return () -> role;
        }
        int size = rng.chance(0.25) ? (chaos.nodes().size() + 1) / 2 : 1;
        return () -> faults.first(size, rng.shuffled(chaos.nodes()));
    }

    private Entry fault(Kind kind, Duration at, Duration lasting, Named target, Rng rng) {
        return switch (kind) {
            case PARTITION -> faults.isolation(at, lasting, target);
            case SLOW -> faults.slow(at, lasting, target, delay(at, lasting, rng));
            default -> faults.of(kind, at, lasting, target, rng);
        };
    }

    /** A delay that is no longer than its fault, so that the links recover before the habit strikes again or the calm begins. */
    private Duration delay(Duration at, Duration lasting, Rng rng) {
        return millis(nanos(Comparators.min(lasting, chaos.to().minus(at).minus(lasting))) * logUniform(rng, 0.1, 1));
    }

    /** One long spell of an unreliable network, or several spells if a fault must not last that long. */
    private ImmutableList<Entry> unreliableNetwork(Rng rng) {
        Duration jitter = millis(windowNanos * logUniform(rng, 1 / 800.0, 1 / 130.0));
        int lossPercent = RandomFaults.percent(rng, 15);
        Duration end =
                chaos.to().minus(jitter.multipliedBy(1 + LATE_FACTOR)); // the last datagram arrives in the window
        Duration pace = Comparators.max(chaos.lasting().high().multipliedBy(2), millis(windowNanos / SPELLS_MAX));
        ImmutableList.Builder<Entry> entries = ImmutableList.builder();
        for (Duration at = chaos.from(); at.plus(chaos.lasting().low()).compareTo(end) <= 0; at = at.plus(pace)) {
            entries.addAll(spell(at, Comparators.min(chaos.lasting().high(), end.minus(at)), jitter, lossPercent));
        }
        return entries.build();
    }

    /** All datagrams are a little late, and a few are very late, duplicated or lost. */
    private ImmutableList<Entry> spell(Duration at, Duration lasting, Duration jitter, int lossPercent) {
        Named nodes = faults.everyNode();
        ImmutableList.Builder<Entry> entries = ImmutableList.builder();
        if (chaos.kinds().contains(Kind.REORDER)) {
            entries.add(faults.reorder(at, lasting, nodes, 100, jitter));
            entries.add(faults.reorder(at, lasting, nodes, 20, jitter.multipliedBy(LATE_FACTOR)));
        }
        if (chaos.kinds().contains(Kind.DUPLICATE)) {
            entries.add(faults.duplicate(at, lasting, nodes, 5));
        }
        if (chaos.kinds().contains(Kind.LOSS)) {
            entries.add(faults.loss(at, lasting, nodes, lossPercent));
        }
        return entries.build();
    }

    /**
     * Removes the crashes that would defeat a planned fault. A planned crash would miss a node that is already down, and that node
     * would then restart. A planned restart of {@code last-crashed} would miss its node, which would then stay down for ever.
     */
    static FaultSchedule sparing(FaultSchedule planned, FaultSchedule drawn) {
        return new FaultSchedule(drawn.entries().stream()
                .filter(fault -> !fault.fault().kind().takesDown()
                        || !(spansPlannedCrash(fault, planned) || isBeforeUseOfLastCrash(fault.at(), planned)))
                .collect(ImmutableList.toImmutableList()));
    }

    private static boolean spansPlannedCrash(Entry fault, FaultSchedule planned) {
        Duration end = fault.at().plus(fault.lasting().orElseThrow());
        return planned.entries().stream()
                .filter(entry ->
                        entry.fault().kind().takesDown() && entry.when().isEmpty())
                .anyMatch(entry ->
                        fault.at().compareTo(entry.at()) <= 0 && entry.at().compareTo(end) <= 0);
    }

    private static boolean isBeforeUseOfLastCrash(Duration at, FaultSchedule planned) {
        return planned.entries().stream()
                        .anyMatch(entry ->
                                entry.fault().kind().takesDown() && entry.at().compareTo(at) <= 0)
                && planned.entries().stream()
                        .anyMatch(entry -> entry.fault() instanceof Fault.OfNodes fault
                                && fault.nodes() instanceof Target.LastCrashed
                                && (entry.when().isPresent() || entry.at().compareTo(at) >= 0));
    }

    private static double about(double typical, Rng rng) {
        return typical * (0.5 + rng.nextDouble());
    }

    private static double nanos(Duration duration) {
        return (double) duration.toNanos();
    }
}
