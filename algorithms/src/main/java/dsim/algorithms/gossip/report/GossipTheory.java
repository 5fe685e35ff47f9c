package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.gossip.history.GossipConditions;
import dsim.algorithms.gossip.history.GossipConditions.Departure;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.algorithms.gossip.protocol.Dissemination;
import dsim.algorithms.gossip.protocol.GossipWorkload;
import dsim.algorithms.gossip.protocol.PeerConfig;
import dsim.algorithms.gossip.protocol.SeedConfig;
import dsim.codec.Transport;
import dsim.document.Numbers;
import dsim.network.Link;
import dsim.network.Loss;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The predictions of theory for a gossip network. Each statement names its conditions, or is left out if the run does
/// not meet them. `docs/gossip.md` names the sources.
///
/// @param peers number of peers
/// @param loss probability that a message is lost, independently of others; empty if it is not the same for the whole
///     run
/// @param listLimit the most peers that a seed lists
/// @param hasRequests whether clients make peers originate messages
/// @param departures what has happened in the run
public record GossipTheory(
        int peers,
        PeerConfig config,
        Optional<Double> loss,
        int listLimit,
        boolean hasRequests,
        ImmutableSet<Departure> departures) {

    private static final double LN2 = StrictMath.log(2);
    private static final int ITERATIONS = 10_000;

    public static Supplier<ImmutableList<String>> of(Deployment<PeerConfig> run, SharedAggregates shared) {
        GossipConditions course = shared.of(new Aggregate<>(() -> new GossipConditions(run.nodes())));
        return () -> of(run, course.departures());
    }

    public static ImmutableList<String> of(Deployment<PeerConfig> run, ImmutableSet<Departure> departures) {
        boolean isUniform =
                run.groups().stream().skip(1).allMatch(group -> group.config().equals(run.config()));
        if (!isUniform) {
            return ImmutableList.of();
        }
        return new GossipTheory(
                        run.nodes().size(),
                        run.config(),
                        departures.contains(Departure.OTHER_DROP) ? Optional.empty() : loss(run),
                        run.others().stream()
                                .flatMap(other ->
                                        other instanceof SeedConfig seed ? seed.listLimit().stream() : Stream.empty())
                                .reduce(Integer.MAX_VALUE, Math::min),
                        !run.actions().isEmpty(),
                        departures)
                .statements();
    }

    private static Optional<Double> loss(Deployment<PeerConfig> run) {
        boolean isSteady = run.faults().entries().stream()
                .allMatch(entry -> entry.fault().kind().fitsCrashRecovery());
        Link link = run.links().getFirst();
        return isSteady
                        && run.links().size() == 1
                        && link.duplicate() == 0
                        && link.loss() instanceof Loss.Independent loss
                        && (loss.probability() == 0
                                || (loss.probability() < 1 && run.config().transport() == Transport.Kind.DATAGRAM))
                ? Optional.of(loss.probability())
                : Optional.empty();
    }

    private ImmutableList<String> statements() {
        ImmutableList.Builder<String> statements = ImmutableList.builder();
        overlay().ifPresent(statements::add);
        if (config.workload().messages() > 0 && !hasRequests) {
            statements.add(workload(config.workload()));
        }
        if (!hasAny(Departure.NO_MESSAGE_ON_FINAL_OVERLAY, Departure.CRASH, Departure.FALSE_DEATH)) {
            dissemination().ifPresent(statements::add);
        }
        config.detection().livenessEvery().flatMap(this::liveness).ifPresent(statements::add);
        return statements.build();
    }

    private boolean hasAny(Departure... excluded) {
        return Stream.of(excluded).anyMatch(departures::contains);
    }

    private boolean isLossless() {
        return loss.equals(Optional.of(0.0));
    }

    /// Valid for peers that join one after the other. Requires correct degrees at the seeds, hence no loss.
    private Optional<String> overlay() {
        Attachment rule = config.attachment();
        boolean usesDegrees = rule.attach() != Rule.UNIFORM && rule.attach() != Rule.CAPPED_RANDOM;
        if (!isLossless()
                || hasAny(Departure.IRREGULAR_JOINS, Departure.EARLY_CRASH, Departure.FALSE_DEATH)
                || 2 * config.bootstrap().quorum() <= config.bootstrap().seeds().size()
                || listLimit < (usesDegrees ? peers : rule.links())) {
            return Optional.empty();
        }
        String shape = switch (rule.attach()) {
            case TOP_HALF, TOP_HALF_EXCLUSIVE ->
                text(
                        "%,d links: the half graph, with evenly spread degrees, diameter 2 and no power law",
                        halfGraphLinks());
            case PREFERENTIAL ->
                text(
                        "%,d links and a power law of degrees, alpha = 3 + a/m = %.3f",
                        links(), 3 + rule.attractiveness() / rule.links());
            case UNIFORM ->
                text(
                        "%,d links and exponential degrees, P(k + 1) = m/(m + 1) P(k) = %.3f P(k)",
                        links(), rule.links() / (rule.links() + 1.0));
            case CAPPED_RANDOM -> text("at most %,d links and %d per peer", links(), rule.mostLinks());
            case EVERYBODY -> text("N(N − 1)/2 = %,d links: the complete graph", peers * (peers - 1L) / 2);
        };
        return Optional.of(text(
                "%,d peers that join one after the other form an overlay with %s%s",
                peers, shape, hasAny(Departure.CRASH) ? ", before any crash" : ""));
    }

    /// ⌊N²/4⌋, or ⌊(N − 1)²/4⌋ + 1 if n does not count the newcomer.
    private long halfGraphLinks() {
        long n = peers;
        if (n < 2) {
            return 0;
        }
        return config.attachment().attach() == Rule.TOP_HALF ? n * n / 4 : (n - 1) * (n - 1) / 4 + 1;
    }

    /// The first m newcomers know fewer than m peers.
    private long links() {
        long m = Math.min(config.attachment().links(), peers);
        return m * peers - m * (m + 1) / 2;
    }

    private static String workload(GossipWorkload workload) {
        double first = Numbers.inSeconds(workload.first().toNanos());
        double every = Numbers.inSeconds(workload.gossipEvery().toNanos());
        double last = first + (workload.messages() - 1) * every;
        return text(
                "a peer originates messages %s s after joining (%s)",
                workload.messages() == 1 ? number(first) : number(first) + " to " + number(last),
                workload.generation() == GossipWorkload.Order.SEND_THEN_SLEEP
                        ? "send, then sleep"
                        : "sleep, then send");
    }

    private Optional<String> dissemination() {
        Dissemination how = config.dissemination();
        boolean isComplete = config.attachment().attach() == Rule.EVERYBODY && listLimit >= peers;
        return switch (how.spread()) {
            case FLOOD ->
                onlyIf(isLossless(), "a message costs 2E − (N − 1) copies once all N peers are connected by E links");
            case FLOOD_BACK ->
                onlyIf(isLossless(), "a message costs 2E copies once all peers are connected by E links");
            case FANOUT -> isComplete ? loss.map(lost -> fanout(how.fanout(), lost)) : Optional.empty();
            case PUSH -> {
                double rounds = StrictMath.log(peers) / LN2 + StrictMath.log(peers);
                yield onlyIf(
                        isLossless() && isComplete && how.pushRounds() > rounds,
                        text("push reaches all peers in log2 N + ln N + O(1) = %.1f + O(1) rounds", rounds));
            }
        };
    }

    private static Optional<String> onlyIf(boolean condition, String statement) {
        return condition ? Optional.of(statement) : Optional.empty();
    }

    /// Infect and die on a complete graph: c copies of a message arrive per peer, on average.
    private String fanout(double fanout, double lost) {
        double c = fanout * (1 - lost);
        return text(
                "a message spreads with probability %.3f, and then reaches x = 1 − e^(−cx) = %.4f of many peers, c = %s;"
                        + " it reaches all with probability e^(−N e^(−c)) = %.4f",
                1 - extinction(fanout, lost), coverage(c), number(c), StrictMath.exp(-peers * StrictMath.exp(-c)));
    }

    /// The probability that a message dies out at its first peers: the least fixed point of the branching process.
    private static double extinction(double fanout, double lost) {
        double whole = Math.floor(fanout);
        double probability = 0;
        for (int i = 0; i < ITERATIONS; i++) {
            double copy = lost + (1 - lost) * probability;
            probability = StrictMath.pow(copy, whole) * (1 - (fanout - whole) * (1 - copy));
        }
        return probability;
    }

    /// The greatest solution of x = 1 − e^(−cx).
    private static double coverage(double c) {
        double x = 1;
        for (int i = 0; i < ITERATIONS; i++) {
            x = 1 - StrictMath.exp(-c * x);
        }
        return x;
    }

    private Optional<String> liveness(Duration every) {
        double period = Numbers.inSeconds(every.toNanos());
        double answer = Numbers.inSeconds(config.detection().countAfter().toNanos());
        if (isLossless()) {
            return onlyIf(
                    !hasAny(Departure.QUICK_RESTART, Departure.EARLY_CRASH, Departure.FALSE_DEATH),
                    text(
                            "liveness costs 4E messages per %s s; a neighbour detects a crash after %s to %s s, uniformly"
                                    + " distributed, by its clock and less the delay of one request,"
                                    + " and reports it to q = %d seeds",
                            number(period),
                            number((config.detection().misses() - 1) * period + answer),
                            number(config.detection().misses() * period + answer),
                            config.bootstrap().quorum()));
        }
        return loss.map(lost -> text(
                "with %s %% loss, a live neighbour is declared dead after %,.0f liveness requests on average",
                number(100 * lost), requestsToFalseDeath(lost)));
    }

    /// (1 − q^k)/((1 − q) q^k) for k misses, q = 1 − (1 − p)² being the probability that request or reply is lost.
    private double requestsToFalseDeath(double lost) {
        double miss = 1 - (1 - lost) * (1 - lost);
        double all = StrictMath.pow(miss, config.detection().misses());
        return (1 - all) / ((1 - miss) * all);
    }

    private static String number(double number) {
        return number == Math.rint(number) ? text("%.0f", number) : text("%.3f", number);
    }

    @SuppressWarnings("AnnotateFormatMethod") // dsim does not depend on Error Prone's annotations
    private static String text(String format, Object... arguments) {
        return String.format(Locale.ROOT, format, arguments);
    }
}
