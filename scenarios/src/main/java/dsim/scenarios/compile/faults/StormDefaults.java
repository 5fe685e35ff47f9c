package dsim.scenarios.compile.faults;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Range;
import dsim.algorithm.RoleDefinition;
import dsim.fault.FaultKind;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The defaults of a storm, which depend on the rest of its scenario.
///
/// @param asksForFifo whether the scenario itself says `order: fifo`, for the network or for some links
public record StormDefaults(ImmutableList<Group> groups, ImmutableList<ExpectationSpec> claims, boolean asksForFifo) {

    /// The defaults for describing the format, when there is no scenario.
    public static final StormDefaults NONE = new StormDefaults(ImmutableList.of(), ImmutableList.of(), false);

    /// The length of a storm in a run that stops when it is quiescent.
    private static final Duration WITHOUT_STOP = Duration.ofSeconds(10);

    private static final int DELAYS_PER_TIMEOUT = 12;

    private static final Duration SHORTEST = Duration.ofMillis(1);

    /// Few programs promise to survive a power loss or repeated jumps of their clocks, so a user has to ask for these
    /// kinds.
    public ImmutableSet<Chaos.Kind> kinds(int nodes) {
        Stream<Chaos.Kind> reordering = asksForFifo ? Stream.empty() : Stream.of(Chaos.Kind.REORDER);
        return Stream.concat(Chaos.DEFAULT_KINDS.stream(), reordering)
                .filter(kind -> kind != Chaos.Kind.CLOCK && (nodes > 1 || actsOnNodes(kind)))
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The kinds that all groups tolerate.
    ImmutableSet<Chaos.Kind> tolerated(ImmutableSet<Chaos.Kind> kinds) {
        ImmutableList<Assumptions> all = Assumptions.of(groups);
        return kinds.stream()
                .filter(kind -> all.stream().allMatch(group -> group.tolerates(kind.faultKind(), claims)))
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The beginning of the storm, just after the last node has started. It does not wait for a group that begins in
    /// the second half of the run, such as a client that reads the result, nor for nodes that would leave it no time.
    Duration start(Optional<Duration> to, Optional<Duration> stop) {
        Optional<Duration> latest = to.or(() -> stop).map(end -> end.minus(end.dividedBy(10)));
        return groups.stream()
                .filter(group -> stop.isEmpty()
                        || group.start().at().compareTo(stop.get().dividedBy(2)) <= 0)
                .flatMap(Group::startTimes)
                .filter(start -> !start.isZero() && (latest.isEmpty() || start.compareTo(latest.get()) < 0))
                .max(Comparator.naturalOrder())
                .map(SHORTEST::plus)
                .orElse(Duration.ZERO);
    }

    /// The longest pause or delay. Several faults can add up, on each of the messages that a handshake, a request and
    /// its answer take.
    Optional<Duration> delayMax() {
        return Assumptions.of(groups).stream()
                .flatMap(group -> group.tolerance().timeout().stream())
                .min(Comparator.naturalOrder())
                .map(timeout -> Duration.ofMillis(Math.max(1, timeout.toMillis() / DELAYS_PER_TIMEOUT)));
    }

    static boolean actsOnNodes(Chaos.Kind kind) {
        return kind.faultKind().scope() == FaultKind.Scope.NODES;
    }

    static Range<Duration> lasting(Duration window) {
        return new Range<>(SHORTEST, Comparators.max(SHORTEST, window));
    }

    /// The end of the storm. It leaves as much calm as the checks need, but between a fifth and nine tenths of the
    /// time.
    Duration end(Duration from, Optional<Duration> stop) {
        if (stop.isEmpty()) {
            return from.plus(WITHOUT_STOP);
        }
        Duration available = stop.get().minus(from);
        Duration calm = claims.stream()
                .map(claim -> calmFor(claim, available))
                .reduce(available.dividedBy(5), Comparators::max);
        return Comparators.max(stop.get().minus(calm), from.plus(available.dividedBy(10)));
    }

    /// The end of a storm that has waited for the nodes. The wait shortens the storm rather than the calm, down to a
    /// fifth of the rest.
    Duration endAfterStart(Duration from, Optional<Duration> stop) {
        Duration latest = end(from, stop);
        return stop.map(at -> Comparators.min(
                        latest,
                        Comparators.max(
                                end(Duration.ZERO, stop),
                                from.plus(at.minus(from).dividedBy(5)))))
                .orElse(latest);
    }

    /// A deadline has to pass before the run ends, or it could not be missed. A check of the final state gets half of
    /// the time, unless it already allows for a disturbance at the end.
    private static Duration calmFor(ExpectationSpec claim, Duration available) {
        if (claim.timeAllowed().isPresent()) {
            return claim.timeAllowed().get().plus(SHORTEST);
        }
        return claim.isOfSafety() || claim.finalWindow().isPresent() ? Duration.ZERO : available.dividedBy(2);
    }

    /// The roles that some of these nodes can hold, and no other node.
    ImmutableSet<String> roles(ImmutableList<Address> nodes) {
        Set<Address> allowed = ImmutableSet.copyOf(nodes);
        Set<String> roles = new LinkedHashSet<>();
        groups.stream().flatMap(StormDefaults::rolesOf).forEach(roles::add);
        groups.stream()
                .filter(group -> !allowed.containsAll(group.addresses()))
                .flatMap(StormDefaults::rolesOf)
                .forEach(roles::remove);
        return ImmutableSet.copyOf(roles);
    }

    /// A program holds a role only if a rule of `watch` reports it.
    private static Stream<String> rolesOf(Group group) {
        boolean isUnreported = group.program().config() instanceof ProgramSettings settings
                && settings.watch().stream().noneMatch(rule -> rule.values().containsKey(WatchRule.Key.LEADER));
        return isUnreported
                ? Stream.empty()
                : group.algorithm().roles().stream().map(RoleDefinition::name);
    }
}
