package dsim.scenarios.hunt.explore;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Range;
import dsim.scenarios.hunt.explore.Deviation.Kind;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.Scenario;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// The deviations that a search may choose.
///
/// For a scenario with random faults, the search loses single messages if those faults include cuts or partitions, or
/// if the network has a loss rate. It gives single messages their longest latency, unless all latencies are constant.
///
/// @param nodes that may crash or pause, and whose messages, sent or received, may be lost or slow
/// @param window in which deviations begin, and in which crashes, pauses and slow messages end
/// @param lasting the shortest and the longest duration of a fault
/// @param hasEarlyEnds whether a delay or a crash may end early, which counts as a further deviation
public record Bounds(
        ImmutableSet<Kind> kinds,
        ImmutableSet<Address> nodes,
        Range<Duration> window,
        Range<Duration> lasting,
        boolean hasEarlyEnds) {

    /// The end of the window of a run that stops when it is quiescent.
    static final Duration ENDLESS = Duration.ofNanos(Long.MAX_VALUE);

    private static final Range<Duration> LASTING = new Range<>(Duration.ofMillis(50), Duration.ofSeconds(5));

    /// The bounds that the `chaos:` of a scenario gives, or else the defaults, unless kinds or window are given.
    public static Bounds of(
            Scenario scenario,
            Optional<ImmutableList<Kind>> kinds,
            Optional<Range<Duration>> window,
            boolean hasEarlyEnds) {
        Optional<Chaos> chaos = scenario.chaos();
        Duration half = scenario.stop().at().map(end -> end.dividedBy(2)).orElse(ENDLESS);
        Range<Duration> times = window.or(() -> chaos.map(given -> new Range<>(given.from(), given.to())))
                .orElse(new Range<>(Duration.ZERO, half));
        Duration length = Comparators.max(times.high().minus(times.low()), Duration.ofNanos(1));
        Range<Duration> lasting = chaos.map(Chaos::lasting).orElse(LASTING);
        return new Bounds(
                Sets.immutableEnumSet(kinds.isPresent() ? kinds.get() : kindsOf(scenario)),
                chaos.map(random -> random.nodes().stream())
                        .orElseGet(scenario::nodes)
                        .collect(ImmutableSet.toImmutableSet()),
                times,
                new Range<>(Comparators.min(lasting.low(), length), Comparators.min(lasting.high(), length)),
                hasEarlyEnds);
    }

    private static Set<Kind> kindsOf(Scenario scenario) {
        Links links = new Links(scenario.network());
        boolean isConstant = links.latenciesNanos().stream().allMatch(Range::isOne);
        if (scenario.chaos().isEmpty()) {
            return EnumSet.of(isConstant ? Kind.SLOW : Kind.LATE, Kind.LOSS, Kind.CRASH, Kind.PAUSE);
        }
        Set<Kind> kinds = isConstant ? EnumSet.noneOf(Kind.class) : EnumSet.of(Kind.LATE);
        if (links.haveRandomLoss()) {
            kinds.add(Kind.LOSS);
        }
        for (Chaos.Kind kind : scenario.chaos().get().kinds()) {
            counterpartOf(kind).ifPresent(kinds::add);
        }
        return kinds;
    }

    /// The deviation that stands for a kind of random fault; empty if the search cannot place such a fault.
    private static Optional<Kind> counterpartOf(Chaos.Kind kind) {
        return switch (kind.faultKind().effect()) {
            case STOPS_NODES -> Optional.of(Kind.CRASH);
            case FREEZES_NODES -> Optional.of(Kind.PAUSE);
            // A reordering spares TCP, but a slowdown would not.
            case DELAYS_MESSAGES -> kind == Chaos.Kind.REORDER ? Optional.empty() : Optional.of(Kind.SLOW);
            case CUTS_LINKS, DROPS_MESSAGES -> Optional.of(Kind.LOSS);
            case DUPLICATES_MESSAGES, STEPS_CLOCKS, CUTS_POWER, STARTS_NODES, HEALS_LINKS -> Optional.empty();
        };
    }

    boolean has(Kind kind) {
        return kinds.contains(kind);
    }
}
