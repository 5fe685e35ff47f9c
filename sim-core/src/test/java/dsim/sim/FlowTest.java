package dsim.sim;

import static dsim.sim.World.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.MessageCounts;
import dsim.codec.Codec;
import dsim.codec.Transport;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.network.Bandwidth;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.network.Network;
import dsim.network.NodeSet;
import dsim.network.Order;
import dsim.network.TcpModel;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.sim.World.Say;
import dsim.sim.World.Wait;
import dsim.testkit.SeededTest;
import dsim.trace.MessageIdentity;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// TCP between actors. Unless a test says otherwise, a round trip takes 100 ms, and the handshake is over after the
/// first.
final class FlowTest {

    private static final int SEGMENT = 1448;
    private static final int MEGABYTE = 1_000_000;
    private static final double EXACT = 1e-5;
    private static final Link PLAIN = Link.of(Latency.constant(Duration.ofMillis(50)));
    private static final Bandwidth MEGABIT = Bandwidth.of(1_000_000);
    private static final Fault CUT = new Fault.Cut(Target.of(at("a")), Target.of(at("b")), true);

    /// The time that a megabyte and its headers need at 1 Mbit/s.
    private static final double MEGABYTE_SECONDS = 8.0 * (SEGMENT + 40) / SEGMENT;

    /// A number is a message of so many bytes.
    private static final Transport<Say> SIZES = new Transport<>() {
        @Override
        public Codec<Say> codec(Address self) {
            throw new AssertionError("messages are not encoded");
        }

        @Override
        public int size(Address self, Say message) {
            return ((Say.Number) message).value();
        }
    };

    /// Transfers between the nodes a, b and c.
    private static final class Transfers {

        private record Sending(String from, String to, long millis, List<Integer> sizes) {}

        private final List<Sending> sendings = new ArrayList<>();
        private final ImmutableList.Builder<FaultSchedule.Entry> faults = ImmutableList.builder();
        private final MessageCounts counts = new MessageCounts();
        private final List<Double> seconds = new ArrayList<>();
        private final List<Integer> sizes = new ArrayList<>();
        private final List<String> effects = new ArrayList<>();
        private final Link link;
        private UnaryOperator<Network.Builder> lines = network -> network;
        private TcpModel tcp = TcpModel.RENO;

        Transfers(Link link) {
            this.link = link;
        }

        Transfers send(long millis, int count, int size) {
            return send("a", "b", millis, Collections.nCopies(count, size));
        }

        Transfers send(String from, String to, long millis, List<Integer> sizes) {
            sendings.add(new Sending(from, to, millis, sizes));
            return this;
        }

        Transfers fault(long millis, long lastingMillis, Fault fault) {
            Optional<Duration> lasting =
                    Optional.of(Duration.ofMillis(lastingMillis)).filter(time -> !time.isZero());
            faults.add(new FaultSchedule.Entry(Duration.ofMillis(millis), lasting, fault, true, fault.toString()));
            return this;
        }

        Transfers lines(UnaryOperator<Network.Builder> lines) {
            this.lines = lines;
            return this;
        }

        /// Returns when the messages were delivered, in seconds.
        List<Double> run(long seed) {
            World world = new World().transport(SIZES);
            for (String node : List.of("a", "b", "c")) {
                world.node(node, context -> new World.Script() {
                    @Override
                    public void onStart() {
                        IntStream.range(0, sendings.size())
                                .filter(i -> sendings.get(i).from.equals(node))
                                .forEach(i -> context.setTimer(
                                        new Wait.For(String.valueOf(i)), Duration.ofMillis(sendings.get(i).millis)));
                    }

                    @Override
                    public void onTimer(Wait timer) {
                        Sending sending = sendings.get(Integer.parseInt(((Wait.For) timer).what()));
                        sending.sizes.forEach(size -> context.send(at(sending.to), new Say.Number(size)));
                    }
                });
            }
            Simulation simulation = world.with(plan -> plan.network(lines.apply(Network.builder(3, link))::build)
                            .limits(new Limits(Long.MAX_VALUE, 1000, 100_000, Integer.MAX_VALUE))
                            .tcp(tcp)
                            .faults(new FaultSchedule(faults.build()))
                            .sink(counts)
                            .sink(this::onEvent))
                    .build(seed);
            simulation.runUntilQuiescent();
            simulation.faultReport().lines().forEach(line -> effects.add(line.effect()));
            return seconds;
        }

        private void onEvent(TraceEvent event) {
            if (event.kind() == TraceEvent.Kind.DELIVER) {
                seconds.add(event.timeNanos() / 1e9);
                sizes.add(((Say.Number) event.subject()).value());
            }
        }

        double last(long seed) {
            run(seed);
            return seconds.getLast();
        }
    }

    private static MessageIdentity message(int number) {
        return new MessageIdentity(at("a"), at("b"), "Number", number);
    }

    /// Linux with Reno between two network namespaces, from connect to the last byte; with loss, medians.
    @ParameterizedTest
    @CsvSource(textBlock = """
          2,   1,   0,  1000000, 8.294
         10,   5,   0,  3000000, 4.991
         40,  10,   0,     1000, 0.063
         40,  10,   0,    14000, 0.075
         40,  10,   0,   100000, 0.199
         40,  10,   0,  1000000, 0.944
        100,  50,   0, 10000000, 2.272
        150, 100,   0,  1000000, 1.151
        150, 100,   0, 20000000, 2.950
        200,  20,   0,   300000, 1.151
         20,  50, 0.5,  3000000, 2.083
         40,  10,   1,  1000000, 1.561
        150, 100,   1,  1000000, 5.669
         80,   2,   2,   300000, 1.618
         20,  20,   3,  1000000, 2.226
         40,  10,   5,  1000000, 6.897
        100,  10,  10,    50000, 0.782
        """)
    void takesAsLongAsOnLinux(int roundTripMillis, int megabits, double lossPercent, int bytes, double linux) {
        Link link = Link.of(Latency.constant(Duration.ofMillis(roundTripMillis / 2)))
                .withBandwidth(Bandwidth.of(megabits * 1_000_000L))
                .withLoss(Loss.independent(lossPercent / 100));
        int runs = lossPercent == 0 ? 1 : 41;

        double median = IntStream.range(0, runs)
                .mapToDouble(seed -> new Transfers(link).send(0, 1, bytes).last(seed))
                .sorted()
                .toArray()[runs / 2];

        assertEquals(0, Math.log(median / linux), Math.log(lossPercent == 0 ? 1.1 : 1.5), median + " s");
    }

    @ParameterizedTest
    @CsvSource({"10, 0.15", "11, 0.25", "30, 0.25", "31, 0.35", "70, 0.35", "71, 0.45"})
    void doublesItsFirstWindowOfTenWithEachRoundTrip(int segments, double seconds) {
        assertEquals(
                seconds, new Transfers(PLAIN).send(0, 1, segments * SEGMENT).last(1), EXACT);
        assertEquals(seconds, new Transfers(PLAIN).send(0, segments, SEGMENT).last(1), EXACT);
    }

    @Test
    void packsTheSmallMessagesThatWait() {
        List<Double> seconds = new Transfers(PLAIN).send(0, 1000, 10).run(1);

        assertEquals(0.15, seconds.get(9), EXACT);
        assertEquals(0.25, seconds.get(10), EXACT);
        assertEquals(0.25, seconds.get(999), EXACT);
    }

    @ParameterizedTest
    @CsvSource({"500, 0.05", "10000, 0.25"})
    void beginsSlowlyAgainAfterALongPause(int secondAtMillis, double takes) {
        Transfers transfers = new Transfers(PLAIN).send(0, 1, 70 * SEGMENT).send(secondAtMillis, 1, 70 * SEGMENT);

        assertEquals(secondAtMillis / 1e3 + takes, transfers.last(1), EXACT);
    }

    @SeededTest(seeds = 20)
    void deliversSmallMessagesWhenTheSimpleModelDoes(Seed seed) {
        long number = StreamKey.of(seed, "test").at(0);
        for (Link link :
                List.of(Link.lan(), Link.wan().withLoss(Loss.none()), Link.lan().withBandwidth(MEGABIT))) {
            Transfers reno = new Transfers(link).send(0, 10, SEGMENT).send(2000, 7, 20);
            Transfers simple = new Transfers(link).send(0, 10, SEGMENT).send(2000, 7, 20);
            simple.tcp = TcpModel.SIMPLE;

            assertEquals(simple.run(number), reno.run(number));
        }
    }

    /// On a link that could lose something, there is a flow from the first message on.
    @SeededTest(seeds = 50)
    void behavesTheSameIfItIsCreatedLate(Seed seed) {
        Rng random = new Rng(StreamKey.of(seed, "test"));
        Transfers late = new Transfers(Link.wan().withLoss(Loss.none()));
        Transfers early = new Transfers(Link.wan().withLoss(Loss.independent(1e-12)));
        for (int millis = 0; millis < 2000; millis += 1 + random.below(200)) {
            int count = 1 + random.below(8);
            int size = random.below(1600);
            late.send(millis, count, size);
            early.send(millis, count, size);
        }

        assertEquals(early.run(1), late.run(1));
    }

    /// Of 12 messages, the last two wait for the window.
    @ParameterizedTest
    @CsvSource({"1, 1, 0.45", "3, 1, 0.25", "3, 3, 0.55", "12, 12, 0.65"})
    void repeatsAfterARoundTripOnlyIfALaterSegmentArrives(int messages, int lost, double seconds) {
        Transfers transfers =
                new Transfers(PLAIN).send(0, messages, 9).fault(0, 0, new Fault.LoseMessage(message(lost)));

        assertEquals(seconds, transfers.last(1), EXACT);
        assertEquals(List.of("lost 1 message"), transfers.effects);
        assertEquals(1, transfers.counts.retransmitted());
        assertEquals(messages, transfers.counts.delivered());
    }

    @Test
    void halvesItsWindowOnceForTheLossesOfARoundTrip() {
        Transfers transfers = new Transfers(PLAIN)
                .send(0, 10 + 3 + 6, SEGMENT)
                .fault(0, 0, new Fault.LoseMessage(message(1)))
                .fault(0, 0, new Fault.LoseMessage(message(3)));

        List<Double> seconds = transfers.run(1);

        assertEquals(10 + 3, seconds.stream().filter(time -> time < 0.3).count());
    }

    @Test
    void delaysOnlyTheMessageThatAFaultNames() {
        Transfers transfers = new Transfers(PLAIN)
                .send(0, 12, 9)
                .fault(0, 0, new Fault.DelayMessage(message(12), Duration.ofSeconds(1)));

        List<Double> seconds = transfers.run(1);

        assertEquals(0.25, seconds.get(10), EXACT);
        assertEquals(1.25, seconds.get(11), EXACT);
        assertEquals(List.of("delayed 1 message"), transfers.effects);
    }

    @ParameterizedTest
    @CsvSource({"10, 1.15", "1500, 3.15"})
    void repeatsALostSynAfterASecondAndThenTwo(int cutMillis, double seconds) {
        assertEquals(
                seconds,
                new Transfers(PLAIN).send(0, 1, 9).fault(0, cutMillis, CUT).last(1),
                EXACT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"link", "up", "down"})
    void getsNoWaitingBytesAcrossACut(String line) {
        Bandwidth slow = Bandwidth.of(100_000);
        Transfers transfers = new Transfers(line.equals("link") ? PLAIN.withBandwidth(slow) : PLAIN)
                .lines(network -> switch (line) {
                    case "up" -> network.uplink(NodeSet.of(0), slow);
                    case "down" -> network.downlink(NodeSet.of(1), slow);
                    default -> network;
                })
                .send(0, 100, 1000)
                .fault(500, 0, CUT);

        assertEquals(0.55, transfers.last(1), 0.1);
        assertEquals(100, transfers.counts.delivered() + transfers.counts.dropped());
    }

    @Test
    void passesUplinkAndDownlinkAtTheSameTime() {
        Transfers transfers = new Transfers(PLAIN.withBandwidth(MEGABIT))
                .lines(network -> network.uplink(NodeSet.of(0), MEGABIT).downlink(NodeSet.of(1), MEGABIT))
                .send(0, 1, MEGABYTE);

        assertEquals(0.15 + MEGABYTE_SECONDS, transfers.last(1), 0.05);
    }

    /// The first flow is alone for 4 s. Then each gets half of the line, until the second is alone.
    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void sharesALineWithAnotherFlow(boolean isUplink, boolean isFair) {
        Bandwidth line = MEGABIT.withFair(isFair);
        Transfers transfers = new Transfers(PLAIN)
                .lines(network ->
                        isUplink ? network.uplink(NodeSet.of(0), line) : network.downlink(NodeSet.of(1), line))
                .send("a", "b", 0, List.of(MEGABYTE))
                .send(isUplink ? "a" : "c", isUplink ? "c" : "b", 4000, List.of(MEGABYTE));

        List<Double> seconds = transfers.run(1);

        assertEquals(0.15 + 4 + 2 * (MEGABYTE_SECONDS - 4), seconds.get(0), 0.4);
        assertEquals(0.15 + 2 * MEGABYTE_SECONDS, seconds.get(1), 0.1);
    }

    @SeededTest
    void deliversTheFirstMessagesInOrderAndCountsTheRestAsDropped(Seed seed) {
        Rng random = new Rng(StreamKey.of(seed, "test"));
        List<Integer> sizes = IntStream.range(0, 60)
                .mapToObj(_ -> random.below(1 << random.below(17)))
                .toList();
        Link link = Link.wan()
                .withLoss(Loss.independent(random.below(3) / 10.0))
                .withOrder(Order.values()[random.below(2)])
                .withBandwidth(random.below(2) == 0 ? MEGABIT : Bandwidth.unlimited());
        Fault fault = List.of(CUT, new Fault.Crash(Target.of(at("a"))), new Fault.Crash(Target.of(at("b"))))
                .get(random.below(3));
        Transfers transfers = new Transfers(link).send("a", "b", 0, sizes).fault(1 + random.below(5000), 0, fault);

        transfers.run(random.nextLong());

        assertEquals(sizes.subList(0, transfers.sizes.size()), transfers.sizes);
        assertEquals(sizes.size(), transfers.counts.delivered() + transfers.counts.dropped());
        assertEquals(sizes.size(), transfers.counts.sent());
    }
}
