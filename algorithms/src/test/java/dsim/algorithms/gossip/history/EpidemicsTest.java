package dsim.algorithms.gossip.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.algorithms.gossip.protocol.Dissemination;
import dsim.algorithms.gossip.protocol.Dissemination.Strategy;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Delivered;
import dsim.algorithms.gossip.protocol.GossipObservation.Originated;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the theory of epidemics and of failure detection says, measured. Seeds are fixed; each test names its level. */
@Tag("proof")
class EpidemicsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration PERIOD = Duration.ofSeconds(13);

    /** A normal variable is further off than so many standard deviations once in a thousand times. */
    private static final double ONE_IN_A_THOUSAND = 3.29;

    /** A complete graph of so many peers, in which the first one says so many messages, one every minute. */
    private static RecordedEvents spread(int peers, Dissemination dissemination, int messages) {
        Classroom classroom = new Classroom(Seed.of(peers), 1, peers);
        return say(classroom.with(Classroom.attachment(Rule.EVERYBODY)).with(dissemination), messages);
    }

    /** The first peer originates a message every minute. */
    private static RecordedEvents say(Classroom classroom, int messages) {
        RecordedEvents events = classroom.listen(new RecordedEvents());
        for (int i = 0; i < messages; i++) {
            classroom.say(classroom.settled().plus(SECOND.multipliedBy(60L * i)));
        }
        classroom.run();
        return events;
    }

    private static Map<Integer, Long> heardByMessage(RecordedEvents events) {
        Map<Integer, Long> heard = new TreeMap<>();
        events.observations(Originated.class)
                .forEach(event ->
                        heard.put(((Originated) event.subject()).rumour().number(), 0L));
        events.observations(Delivered.class)
                .forEach(event ->
                        heard.merge(((Delivered) event.subject()).rumour().number(), 1L, Long::sum));
        return heard;
    }

    /** Pittel 1987. The O(1) is taken out by a difference of two sizes; what is left is one round in nine. */
    @Test
    void needLogarithmicallyManyRoundsOfPush() {
        double small = pushRounds(64);
        double large = pushRounds(512);

        assertEquals(theoreticalRounds(512) - theoreticalRounds(64), large - small, 0.7);
        assertEquals(theoreticalRounds(512), large, 2);
    }

    private static double theoreticalRounds(int n) {
        return Math.log(n) / Math.log(2) + Math.log(n);
    }

    /** The mean number of rounds until all have heard, over twenty messages. */
    private static double pushRounds(int n) {
        RecordedEvents events = spread(n, Classroom.dissemination(Strategy.PUSH, 0), 20);
        Map<Integer, Long> said = new TreeMap<>();
        Map<Integer, Long> last = new TreeMap<>();
        events.observations(Originated.class)
                .forEach(event ->
                        said.put(((Originated) event.subject()).rumour().number(), event.timeNanos()));
        events.observations(Delivered.class)
                .forEach(
                        event -> last.put(((Delivered) event.subject()).rumour().number(), event.timeNanos()));
        heardByMessage(events).values().forEach(heard -> assertEquals(n - 1, heard));
        return last.keySet().stream()
                .mapToDouble(message -> Math.floor(last.get(message) / 1e9) - Math.floor(said.get(message) / 1e9))
                .average()
                .getAsDouble();
    }

    /** x = 1 − e^(−cx). Two percent are granted to a network of 512 instead of infinitely many. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void reachTheFixedPointWithAFanout(int fanout) {
        double x = 1;
        for (int i = 0; i < 200; i++) {
            x = 1 - Math.exp(-fanout * x);
        }

        Map<Integer, Long> heard = heardByMessage(spread(512, Classroom.dissemination(Strategy.FANOUT, fanout), 40));

        double mean = heard.values().stream().mapToLong(each -> each).average().getAsDouble() / 511;
        assertEquals(x, mean, 0.02);
    }

    /**
     * With half of all packets lost, three copies become 1.5: a message dies out early with probability s = (0.5 + 0.5 s)³ =
     * 0.236, and otherwise reaches x = 1 − e^(−1.5x) = 0.583. One in a thousand, and 2 % for 512 peers.
     */
    @Test
    void dieOutOrReachTheFixedPointUnderLoss() {
        int messages = 400;
        Classroom classroom = new Classroom(Seed.of(1), 1, 512)
                .with(Classroom.attachment(Rule.EVERYBODY))
                .with(Classroom.dissemination(Strategy.FANOUT, 3));
        classroom.lose(classroom.settled(), 0.5);

        List<Double> spread = heardByMessage(say(classroom, messages)).values().stream()
                .map(heard -> heard / 511.0)
                .filter(share -> share > 0.2)
                .toList();

        double deviation = Math.sqrt(0.764 * 0.236 / messages);
        assertEquals(0.764, spread.size() / (double) messages, ONE_IN_A_THOUSAND * deviation);
        assertEquals(0.583, spread.stream().mapToDouble(each -> each).average().getAsDouble(), 0.02);
    }

    /** Kermarrec, Massoulié, Ganesh 2003: e^(−e^(−c)); 400 messages, one in a thousand, and 2 % for 256 peers. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void reachAllPeersWithTheProbabilityOfTheory(int c) {
        int n = 256;
        int messages = 400;
        double expected = Math.exp(-Math.exp(-c));

        Map<Integer, Long> heard =
                heardByMessage(spread(n, Classroom.dissemination(Strategy.FANOUT, Math.log(n) + c), messages));

        double share = heard.values().stream().filter(each -> each == n - 1).count() / (double) messages;
        double deviation = Math.sqrt(expected * (1 - expected) / messages);
        assertEquals(expected, share, ONE_IN_A_THOUSAND * deviation + 0.02);
    }

    /** With q = 1 − (1 − p)², three misses in a row take (1 − q³)/((1 − q)q³) questions on average; one in a thousand. */
    @ParameterizedTest
    @ValueSource(doubles = {0.3, 0.5})
    void causeFalseDeathsAtTheRateOfTheory(double loss) {
        double q = 1 - (1 - loss) * (1 - loss);
        double expected = (1 - q * q * q) / ((1 - q) * q * q * q);
        List<Double> rounds = new ArrayList<>();
        for (int seed = 1; seed <= 3; seed++) {
            rounds.addAll(roundsToFalseDeath(seed, loss));
        }

        double mean = rounds.stream().mapToDouble(each -> each).average().getAsDouble();
        double variance = rounds.stream()
                .mapToDouble(each -> (each - mean) * (each - mean))
                .average()
                .getAsDouble();

        assertEquals(3 * 2 * 117, rounds.size(), "every link died at both ends");
        assertEquals(expected, mean, ONE_IN_A_THOUSAND * Math.sqrt(variance / rounds.size()));
    }

    /** How often a neighbour was asked until it was taken for dead, for each end of each link. */
    private static List<Double> roundsToFalseDeath(int seed, double loss) {
        Classroom classroom = new Classroom(Seed.of(seed), 3, 60);
        classroom.with(new Attachment(Rule.UNIFORM, 2, 0, 4)).withLivenessEvery(PERIOD);
        RecordedEvents events = classroom.listen(new RecordedEvents());
        classroom.lose(classroom.settled(), loss).build().runUntil(PERIOD.multipliedBy(600));
        Map<String, Long> joined = new TreeMap<>();
        events.observations(GossipObservation.Joined.class)
                .forEach(event -> joined.put(event.node().host(), event.timeNanos()));
        return events.observations(DeclaredDead.class).stream()
                .map(event ->
                        Math.floor((event.timeNanos() - joined.get(event.node().host())) / 13e9))
                .toList();
    }

    /** Uniform on [26 + τ, 39 + τ), by Kolmogorov and Smirnov at one in a hundred; latency is 3 ms at most. */
    @Test
    void areDetectedUniformlyBetweenTwoAndThreePeriods() {
        List<Double> delays = new ArrayList<>();
        for (int seed = 1; seed <= 80; seed++) {
            delays.add(detection(seed));
        }
        delays.sort(null);

        double distance = 0;
        for (int i = 0; i < delays.size(); i++) {
            double uniform = (delays.get(i) - (26 + 2)) / 13;
            assertEquals(0.5, uniform, 0.501);
            distance = Math.max(distance, Math.abs(uniform - i / (double) delays.size()));
            distance = Math.max(distance, Math.abs(uniform - (i + 1) / (double) delays.size()));
        }
        assertEquals(0, distance, 1.63 / Math.sqrt(delays.size()));
    }

    /** How long the neighbour of a peer that dies at a drawn time takes to know it, in seconds. */
    private static double detection(int seed) {
        Classroom classroom = new Classroom(Seed.of(seed), 3, 2);
        classroom.withLivenessEvery(PERIOD);
        RecordedEvents events = classroom.listen(new RecordedEvents());
        Duration crash =
                new Rng(StreamKey.of(Seed.of(seed), "crash")).between(PERIOD.multipliedBy(2), PERIOD.multipliedBy(5));
        classroom.crash(crash, classroom.peers().get(1)).build().runUntil(crash.plusSeconds(60));
        TraceEvent found = events.observations(DeclaredDead.class).get(0);
        return (found.timeNanos() - crash.toNanos()) / 1e9;
    }
}
