package dsim.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.random.Seed;
import dsim.random.StreamKey;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReorderTest {

    private static final long MILLI = 1_000_000;
    private static final int MESSAGES = 20_000;

    private final StreamKey ids = StreamKey.of(Seed.of(1), "ids");
    private final DeliveryTimes times = new DeliveryTimes();
    private final Network network = Network.builder(2, Link.of(Latency.constant(Duration.ofMillis(1))))
            .build(StreamKey.of(Seed.of(1), "network"));
    private final int fault = network.begin(
            new LinkFault.Reorder(LinkSelector.oneWay(NodeSet.of(0), NodeSet.of(1)), 1, Duration.ofMillis(10)));

    /// Of two uniform delays of up to d, the first exceeds the second by more than g with probability (1 - g/d)² / 2.
    @Test
    void letsDatagramsOvertakeOnAFifoLink() {
        int overtaking = 0;
        long previous = 0;
        for (int i = 0; i < MESSAGES; i++) {
            network.route(0, 1, 2 * MILLI * i, ids.at(i), 0, times);
            overtaking += times.first() < previous ? 1 : 0;
            previous = times.first();
        }

        assertEquals(0.32, (double) overtaking / MESSAGES, 0.01);
        assertEquals(MESSAGES, network.affected(fault));
    }

    @Test
    void leavesTcpAndOtherLinksAlone() {
        network.route(0, 1, 0, ids.at(1), 0, /* isBulk= */ false, times);
        assertEquals(MILLI, times.first());
        network.route(1, 0, 0, ids.at(2), 0, times);
        assertEquals(MILLI, times.first());
        assertEquals(0, network.affected(fault));
    }

    @Test
    void holdsTheSameFewDatagramsBackWithoutAReorderingOfAll() {
        LinkFault few =
                new LinkFault.Reorder(LinkSelector.oneWay(NodeSet.of(0), NodeSet.of(1)), 0.2, Duration.ofSeconds(9));
        Network alone = Network.builder(2, Link.of(Latency.constant(Duration.ofMillis(1))))
                .build(StreamKey.of(Seed.of(1), "network"));
        alone.begin(few);
        network.begin(few);
        network.end(fault);

        for (int i = 0; i < 100; i++) {
            alone.route(0, 1, MILLI * i, ids.at(i), 0, times);
            long expected = times.first();
            network.route(0, 1, MILLI * i, ids.at(i), 0, times);
            assertEquals(expected, times.first());
        }
    }
}
