package dsim.network;

import static dsim.network.Statistics.key;
import static dsim.network.Statistics.tolerance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.network.LinkFault.Cut;
import dsim.network.LinkFault.Duplicate;
import dsim.network.LinkFault.Lose;
import dsim.network.LinkFault.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

final class LinkFaultTest {

    private static final int NODES = 20;
    private static final int MESSAGES = 100_000;
    private static final NodeSet ALL = NodeSet.range(0, NODES);
    private static final NodeSet LEFT = NodeSet.range(0, 8);
    private static final NodeSet RIGHT = NodeSet.range(8, 14);
    private static final NodeSet REST = NodeSet.range(14, NODES);

    private static final Link LINK = Link.of(Latency.uniform(Duration.ofMillis(5), Duration.ofMillis(20)))
            .withLoss(Loss.independent(0.1))
            .withDuplicate(0.1)
            .withOrder(Order.ANY);

    private static final List<DeliveryOutcome> CALM = traffic(network());

    @Test
    void cutsALinkInBothDirections() {
        assertCuts(LinkSelector.between(LEFT, RIGHT));
    }

    @Test
    void cutsALinkInOneDirection() {
        assertCuts(LinkSelector.oneWay(LEFT, RIGHT));
    }

    @Test
    void partitionsNodesIntoBlocks() {
        assertCuts(LinkSelector.across(ImmutableList.of(LEFT, RIGHT)));
        assertCuts(LinkSelector.across(ImmutableList.of(LEFT, RIGHT, REST)));
    }

    private void assertCuts(LinkSelector where) {
        Network network = network();

        int handle = network.begin(new Cut(where));
        List<DeliveryOutcome> outcomes = traffic(network);

        int cut = 0;
        for (DeliveryOutcome outcome : outcomes) {
            boolean isCut = where.contains(
                    DeliveryOutcome.from(outcome.index(), NODES), DeliveryOutcome.to(outcome.index(), NODES));
            cut += isCut ? 1 : 0;
            assertEquals(
                    isCut ? new DeliveryOutcome(outcome.index(), 0, -1, -1, "cut") : CALM.get(outcome.index()),
                    outcome);
        }
        assertTrue(cut > 0);
        assertEquals(cut, network.affected(handle));
    }

    @Test
    void losesMessagesThatTheLinkDelivers() {
        Network network = network();

        int handle = network.begin(new Lose(LinkSelector.between(ALL, ALL), 0.2));
        List<DeliveryOutcome> outcomes = traffic(network);

        int delivered = (int) CALM.stream().filter(outcome -> !outcome.isLost()).count();
        int more = 0;
        for (DeliveryOutcome outcome : outcomes) {
            boolean isLostNow = outcome.isLost() && !CALM.get(outcome.index()).isLost();
            more += isLostNow ? 1 : 0;
            assertTrue(isLostNow || outcome.equals(CALM.get(outcome.index())));
        }
        assertEquals(0.2, more / (double) delivered, tolerance(0.2, delivered));
        assertEquals(more, network.affected(handle));
    }

    @Test
    void duplicatesMessagesThatTheLinkDeliversOnce() {
        Network network = network();

        int handle = network.begin(new Duplicate(LinkSelector.between(ALL, ALL), 0.3));
        List<DeliveryOutcome> outcomes = traffic(network);

        int single =
                (int) CALM.stream().filter(outcome -> outcome.copies() == 1).count();
        int more = 0;
        for (DeliveryOutcome outcome : outcomes) {
            more += outcome.copies() > CALM.get(outcome.index()).copies() ? 1 : 0;
            assertEquals(CALM.get(outcome.index()).first(), outcome.first());
        }
        assertEquals(0.3, more / (double) single, tolerance(0.3, single));
        assertEquals(more, network.affected(handle));
    }

    @Test
    void multipliesAndAddsToTheLatency() {
        Network network = network();

        int handle = network.begin(new Slow(LinkSelector.oneWay(LEFT, RIGHT), 3, Duration.ofMillis(7)));
        List<DeliveryOutcome> outcomes = traffic(network);

        int slowed = 0;
        for (DeliveryOutcome outcome : outcomes) {
            DeliveryOutcome before = CALM.get(outcome.index());
            boolean isMeant = LEFT.contains(DeliveryOutcome.from(outcome.index(), NODES))
                    && RIGHT.contains(DeliveryOutcome.to(outcome.index(), NODES));
            slowed += isMeant && !outcome.isLost() ? 1 : 0;
            assertEquals(isMeant ? slowly(before, 3, 7_000_000) : before, outcome);
        }
        assertEquals(slowed, network.affected(handle));
    }

    private static DeliveryOutcome slowly(DeliveryOutcome outcome, int factor, long added) {
        long sent = DeliveryOutcome.sentAt(outcome.index());
        return new DeliveryOutcome(
                outcome.index(),
                outcome.copies(),
                outcome.copies() > 0 ? sent + (outcome.first() - sent) * factor + added : -1,
                outcome.copies() > 1 ? sent + (outcome.second() - sent) * factor + added : -1,
                outcome.reason());
    }

    @Test
    void combinesOverlappingFaults() {
        Network network = network();
        LinkSelector all = LinkSelector.between(ALL, ALL);

        network.begin(new Slow(all, 2, Duration.ofMillis(1)));
        network.begin(new Slow(all, 3, Duration.ofMillis(2)));
        network.begin(new Lose(all, 0.2));
        network.begin(new Lose(all, 0.5));
        List<DeliveryOutcome> outcomes = traffic(network);

        int delivered = (int) CALM.stream().filter(outcome -> !outcome.isLost()).count();
        int arrived = 0;
        for (DeliveryOutcome outcome : outcomes) {
            if (!outcome.isLost()) {
                arrived++;
                assertEquals(slowly(CALM.get(outcome.index()), 6, 3_000_000), outcome);
            }
        }
        assertEquals(0.8 * 0.5, arrived / (double) delivered, tolerance(0.4, delivered));
    }

    @Test
    void countsAMessageForBothOverlappingCuts() {
        Network network = network();
        DeliveryTimes answer = new DeliveryTimes();

        int losing = network.begin(new Lose(LinkSelector.between(ALL, ALL), 1));
        int one = network.begin(new Cut(LinkSelector.oneWay(LEFT, ALL)));
        int other = network.begin(new Cut(LinkSelector.oneWay(ALL, RIGHT)));
        network.route(9, 8, 100, 1, 0, answer);
        network.route(0, 8, 200, 2, 0, answer);
        network.end(losing);
        network.end(one);
        network.end(other);
        network.route(0, 8, 300, 3, 0, answer);

        assertEquals(
                List.of(0L, 1L, 2L), List.of(network.affected(losing), network.affected(one), network.affected(other)));
        assertEquals(
                List.of(OptionalLong.empty(), OptionalLong.of(200), OptionalLong.of(100)),
                List.of(
                        network.firstEffectNanos(losing),
                        network.firstEffectNanos(one),
                        network.firstEffectNanos(other)));
    }

    @Test
    void hasNoEffectAfterItsEnd() {
        Network network = network();

        int cut = network.begin(new Cut(LinkSelector.between(LEFT, LEFT)));
        int slowing = network.begin(new Slow(LinkSelector.between(ALL, ALL), 2, Duration.ZERO));
        network.end(cut);
        network.end(slowing);

        assertEquals(CALM, traffic(network));
        assertEquals(0, network.affected(cut));
    }

    @Tag("proof")
    @Test
    void leavesUnaffectedMessagesUnchangedWhenRemoved() {
        List<LinkFault> faults = List.of(
                new Lose(LinkSelector.between(LEFT, LEFT), 0.3),
                new Lose(LinkSelector.between(ALL, ALL), 0.2),
                new Cut(LinkSelector.oneWay(REST, LEFT)),
                new Duplicate(LinkSelector.between(ALL, ALL), 0.3),
                new Lose(LinkSelector.between(LEFT, RIGHT), 0.3));
        List<DeliveryOutcome> all = faulty(faults);

        for (int gone = 0; gone < faults.size(); gone++) {
            List<LinkFault> others = new ArrayList<>(faults);
            LinkFault away = others.remove(gone);
            List<DeliveryOutcome> outcomes = faulty(others);

            int moved = 0;
            for (DeliveryOutcome outcome : outcomes) {
                DeliveryOutcome before = all.get(outcome.index());
                boolean isMeant = away.links()
                        .contains(
                                DeliveryOutcome.from(outcome.index(), NODES),
                                DeliveryOutcome.to(outcome.index(), NODES));
                boolean isBetter = before.isLost() || before.copies() == 2 && away instanceof Duplicate;
                assertTrue(
                        outcome.equals(before) || isMeant && isBetter,
                        () -> before + " became " + outcome + " without " + away);
                moved += outcome.equals(before) ? 0 : 1;
            }
            assertTrue(moved > 0, "nothing came of " + away);
        }
    }

    @Test
    void isIndependentOfAnEqualOverlappingFault() {
        Network network = network();
        Lose half = new Lose(LinkSelector.between(ALL, ALL), 0.5);

        int ended = network.begin(half);
        network.begin(half);
        network.end(ended);
        network.begin(half);
        List<DeliveryOutcome> outcomes = traffic(network);

        int delivered = (int) CALM.stream().filter(outcome -> !outcome.isLost()).count();
        int arrived =
                (int) outcomes.stream().filter(outcome -> !outcome.isLost()).count();
        assertEquals(0.25, arrived / (double) delivered, tolerance(0.25, delivered));
    }

    @Test
    void affectsASupersetOfMessagesWithHigherLoss() {
        List<DeliveryOutcome> some = faulty(List.of(new Lose(LinkSelector.between(ALL, ALL), 0.2)));
        List<DeliveryOutcome> more = faulty(List.of(new Lose(LinkSelector.between(ALL, ALL), 0.4)));

        assertNotEquals(some, more);
        assertTrue(IntStream.range(0, MESSAGES)
                .allMatch(i -> more.get(i).isLost() || more.get(i).equals(some.get(i))));
    }

    @Test
    void hasTheSameBurstsForCutMessages() {
        Link bursty = LINK.withLoss(Loss.bursts(0.1, 5, 1));
        List<DeliveryOutcome> undisturbed =
                traffic(Network.builder(NODES, bursty).build(key("network")));
        Network network = Network.builder(NODES, bursty).build(key("network"));

        int cut = network.begin(new Cut(LinkSelector.between(ALL, ALL)));
        DeliveryOutcome.ofTraffic(network, NODES, MESSAGES, i -> i < MESSAGES / 2);
        network.end(cut);
        List<DeliveryOutcome> after = DeliveryOutcome.ofTraffic(network, NODES, MESSAGES, i -> i >= MESSAGES / 2);

        assertEquals(undisturbed.subList(MESSAGES / 2, MESSAGES), after);
    }

    @Test
    void rejectsInvalidParameters() {
        LinkSelector all = LinkSelector.between(ALL, ALL);

        assertRefused("a loss must be a probability from 0 to 1, not 1.1", () -> new Lose(all, 1.1));
        assertRefused("a duplication must be a probability from 0 to 1, not -1.0", () -> new Duplicate(all, -1));
        assertRefused(
                "a slowdown factor must be finite and at least 1, not 0.5", () -> new Slow(all, 0.5, Duration.ZERO));
        assertRefused("an added latency must be 0s to 1h, not PT-1S", () -> new Slow(all, 1, Duration.ofSeconds(-1)));
        assertRefused("no link fault has the handle 0", () -> network().affected(0));
    }

    @Test
    void endsOnce() {
        Network network = network();

        int handle = network.begin(new Cut(LinkSelector.between(ALL, ALL)));
        network.end(handle);

        assertEquals(
                "link fault 0 has ended before",
                assertThrows(IllegalStateException.class, () -> network.end(handle))
                        .getMessage());
    }

    private static void assertRefused(String message, Executable making) {
        assertEquals(
                message, assertThrows(IllegalArgumentException.class, making).getMessage());
    }

    private static Network network() {
        return Network.builder(NODES, LINK).build(key("network"));
    }

    private static List<DeliveryOutcome> traffic(Network network) {
        return DeliveryOutcome.ofTraffic(network, NODES, MESSAGES, i -> true);
    }

    private static List<DeliveryOutcome> faulty(List<LinkFault> faults) {
        Network network = network();
        faults.forEach(network::begin);
        return traffic(network);
    }
}
