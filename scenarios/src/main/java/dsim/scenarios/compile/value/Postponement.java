package dsim.scenarios.compile.value;

import com.google.common.collect.Comparators;
import dsim.network.Link;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.NetworkPlan;
import dsim.scenarios.model.Start;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Tree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The keys `starts-by` and `round-trips`, which let a time wait for a group that has grown, and for a slow network.
public final class Postponement {

    public static final Parameter<Optional<Duration>> STARTS_BY = Parameter.of(
            "starts-by",
            ValueTypes.maybe(ValueTypes.DURATION),
            "the time by which all groups should have started; if they need longer, a request, 'done-between' or 'at-least' waits that much longer");

    /// The round trip that the times in a scenario already allow for.
    private static final Duration ALLOWED = Duration.ofSeconds(2);

    /// Even on a fast network, a round trip gets this time, because real sockets need some time too.
    public static final Duration SHORTEST_ROUND_TRIP = Duration.ofMillis(100);

    public static final Parameter<Optional<Integer>> ROUND_TRIPS = Parameter.of(
            "round-trips",
            ValueTypes.maybe(ValueTypes.count(0, 10_000)),
            "how many round trips of 2s this time allows for; on a slower network, it is postponed by the difference");

    private Postponement() {}

    /// How long a request waits. A node with a start time of its own is meant to be late, so the request does not wait
    /// for it.
    public static Duration delayOfRequest(Optional<Duration> expected, List<Group> groups) {
        return delay(
                expected,
                groups.stream()
                        .map(group -> new Start(
                                        group.start().at(), group.start().every())
                                .of(group.count().orElse(1) - 1)));
    }

    /// How long the end of the run waits. It waits for every node.
    public static Duration delayOfEnd(Optional<Duration> expected, List<Group> groups) {
        return delay(expected, groups.stream().flatMap(Group::startTimes));
    }

    private static Duration delay(Optional<Duration> expected, Stream<Duration> starts) {
        return expected.map(time -> starts.reduce(time, Comparators::max).minus(time))
                .orElse(Duration.ZERO);
    }

    /// How much longer than allowed a number of round trips take.
    public static Duration delayOfRoundTrips(Optional<Integer> count, Duration roundTrip) {
        return Duration.ofNanos(
                count.orElse(0) * Math.max(0, roundTrip.minus(ALLOWED).toNanos()));
    }

    /// The longest round trip of a network, but at least [#SHORTEST_ROUND_TRIP]. Most latencies have no upper bound, so
    /// this method takes the longest of 255 evenly spaced draws.
    public static Duration longestRoundTrip(NetworkPlan network) {
        List<Link> links = new ArrayList<>(List.of(network.base()));
        network.rules().forEach(rule -> links.add(rule.change().of(network.base())));
        long nanos = 0;
        for (Link link : links) {
            for (long draw = 1; draw < 256; draw++) {
                nanos = Math.max(nanos, link.latency().nanos(draw << 56));
            }
        }
        return Comparators.max(SHORTEST_ROUND_TRIP, Duration.ofNanos(2 * nanos));
    }

    /// The times under `faults` or `workload` before they are postponed. Invalid times are left out.
    public static Stream<Duration> writtenTimes(Tree.Mapping scenario, String section) {
        return scenario.mappingsIn(section).values().stream()
                .flatMap(entry -> entry.value("at").stream())
                .flatMap(at -> ValueTypes.DURATION.read(at, Scope.ofCommandLine(new Diagnostics())).stream());
    }
}
