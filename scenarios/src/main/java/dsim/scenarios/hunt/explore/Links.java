package dsim.scenarios.hunt.explore;

import com.google.common.primitives.ImmutableLongArray;
import dsim.actor.Address;
import dsim.algorithm.Range;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.LinkChange;
import dsim.scenarios.model.NetworkPlan;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The network of a scenario as a search sees it: a latency is a range, and random loss is left to deviations.
record Links(NetworkPlan network) {

    /// The range for the default network, whose latency has no bound: from its median to its 99th percentile.
    private static final Range<Long> LAN_NANOS = new Range<>(250_000L, 1_000_000L);

    /// The default link, and the link of each rule.
    Stream<Link> all() {
        return Stream.concat(
                Stream.of(network.base()),
                network.rules().stream().map(rule -> rule.change().of(network.base())));
    }

    /// The distinct ranges of latencies.
    List<Range<Long>> latenciesNanos() {
        return all().flatMap(link -> range(link.latency()).stream()).distinct().toList();
    }

    boolean haveRandomLoss() {
        return all().map(Link::loss).anyMatch(Links::isRandom);
    }

    /// The shortest and the longest latency from one node to another.
    Range<Long> latencyNanos(Address from, Address to) {
        return range(network.link(from, to).latency()).orElseThrow();
    }

    /// Gives each link its shortest latency, and removes random loss.
    ///
    /// @throws UnexplorableException if a latency has no upper bound
    ScenarioDraft pin(ScenarioDraft written) {
        Tree base = written.get("network").orElseGet(() -> ScenarioDraft.value("{}"));
        ScenarioDraft draft =
                written.with("network.latency", shortest(network.base().latency(), base));
        if (isRandom(network.base().loss())) {
            draft = draft.with("network.loss", "0%");
        }
        for (int i = 0; i < network.rules().size(); i++) {
            Tree rule = ((Tree.Listing) written.get("network", "links").orElseThrow())
                    .items()
                    .get(i);
            String path = "network.links[" + i + "]";
            LinkChange change = network.rules().get(i).change();
            Link link = change.of(network.base());
            if (change.preset().isPresent() || change.latency().isPresent()) {
                draft = draft.with(path + ".latency", shortest(link.latency(), rule));
            }
            if ((change.preset().isPresent() || change.loss().isPresent()) && isRandom(link.loss())) {
                draft = draft.with(path + ".loss", "0%");
            }
        }
        return draft;
    }

    private static String shortest(Latency latency, Tree written) {
        return range(latency).map(nanos -> Quantity.DURATION.text(nanos.low())).orElseThrow(() -> {
            Tree.Mapping link = (Tree.Mapping) written;
            return new UnexplorableException(
                    link.value("latency").or(() -> link.value("preset")).orElse(link),
                    "explore needs a longest latency. Write a range, such as 'latency: 5ms..20ms'.");
        });
    }

    private static Optional<Range<Long>> range(Latency latency) {
        if (latency instanceof Latency.Constant constant) {
            return range(constant.latencyNanos(), constant.latencyNanos());
        } else if (latency instanceof Latency.Uniform uniform) {
            return range(uniform.minNanos(), uniform.maxNanos());
        } else if (latency instanceof Latency.Empirical empirical) {
            ImmutableLongArray sorted = empirical.sortedNanos();
            return range(sorted.get(0), sorted.get(sorted.length() - 1));
        }
        return latency.equals(Link.lan().latency()) ? Optional.of(LAN_NANOS) : Optional.empty();
    }

    private static Optional<Range<Long>> range(long minNanos, long maxNanos) {
        return Optional.of(new Range<>(Math.max(1, minNanos), Math.max(1, maxNanos)));
    }

    private static boolean isRandom(Loss loss) {
        return !loss.equals(Loss.none()) && !loss.equals(Loss.independent(1));
    }
}
