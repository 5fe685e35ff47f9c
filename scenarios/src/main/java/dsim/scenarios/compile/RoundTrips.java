package dsim.scenarios.compile;

import com.google.common.collect.Comparators;
import dsim.network.Link;
import dsim.scenarios.model.NetworkPlan;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The key {@code round-trips}, which lets a time in a scenario wait for a slow network. */
final class RoundTrips {

    /** The round trip that the times in a scenario already allow for. */
    private static final Duration ALLOWED = Duration.ofSeconds(2);

    /** Even on a fast network, a round trip gets this time, because real sockets need some time too. */
    static final Duration SHORTEST = Duration.ofMillis(100);

    static final Parameter<Optional<Integer>> KEY = Parameter.of(
            "round-trips",
            ValueTypes.maybe(ValueTypes.count(0, 10_000)),
            "how many round trips of 2s this time allows for; on a slower network, it is postponed by the difference");

    private RoundTrips() {}

    /** How much longer than allowed a number of round trips take. */
    static Duration delay(Optional<Integer> count, Duration roundTrip) {
        return Duration.ofNanos(
                count.orElse(0) * Math.max(0, roundTrip.minus(ALLOWED).toNanos()));
    }

    /**
     * The longest round trip of a network, but at least {@link #SHORTEST}. Most latencies have no upper bound, so this method takes the
     * longest of 255 evenly spaced draws.
     */
    static Duration longest(NetworkPlan network) {
        List<Link> links = new ArrayList<>(List.of(network.base()));
        network.rules().forEach(rule -> links.add(rule.change().of(network.base())));
        long nanos = 0;
        for (Link link : links) {
            for (long draw = 1; draw < 256; draw++) {
                nanos = Math.max(nanos, link.latency().nanos(draw << 56));
            }
        }
        return Comparators.max(SHORTEST, Duration.ofNanos(2 * nanos));
    }
}
