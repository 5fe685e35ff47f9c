package dsim.algorithms.chord.protocol;

import static dsim.algorithms.chord.protocol.LoneNode.address;
import static dsim.algorithms.chord.protocol.LoneNode.id;
import static dsim.algorithms.chord.protocol.LoneNode.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Lists;
import dsim.algorithm.Range;
import dsim.algorithms.chord.protocol.ChordConfig.Beginning;
import dsim.algorithms.chord.protocol.ChordMessage.Action;
import dsim.algorithms.chord.protocol.ChordNode.Timer;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.algorithms.chord.protocol.LoneNode.Ring;
import dsim.algorithms.chord.protocol.LoneNode.Said;
import dsim.algorithms.chord.protocol.Placement.Identifiers;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The random timers of a node: it repairs, looks up random keys, fails and returns.
class ChordNodeChurnTest {

    private static final int DRAWS = 400;

    /// The mean of 400 exponential draws has a standard deviation of 5 % of the true mean. The tests allow four times
    /// as much.
    private static final double TOLERANCE = 0.2;

    private static Ring ring(int... ids) {
        Ring ring = new Ring(Beginning.COMPLETE, ids);
        ring.session = Optional.of(Duration.ofSeconds(1000));
        ring.absence = Duration.ofSeconds(100);
        return ring;
    }

    /// Fires a timer, and returns for how many milliseconds the node has waited for it.
    private static long awaitMillis(LoneNode node, Timer timer) {
        Duration before = node.context.uptime();
        node.fire(timer);
        return node.context.uptime().minus(before).toMillis();
    }

    private static void failAndReturn(LoneNode node) {
        node.fire(new Timer.Fail());
        node.fire(new Timer.Return());
    }

    @Test
    void onlyRepairsUnlessLookupsOrSessionsAreConfigured() {
        LoneNode node = new Ring(Beginning.COMPLETE, 8, 21).start(8);

        assertEquals(Map.of(new Timer.Stabilise(0), Duration.ofSeconds(1)), node.context.timers());
    }

    /// All 400 uniform draws miss the outer 5 % at one end with a probability of 0.95^400, or 1 in 800 million.
    @Test
    void spreadsItsRepairsOverTheConfiguredRange() {
        Ring ring = new Ring(Beginning.COMPLETE, 8);
        ring.stabiliseEvery = new Range<>(Duration.ofMillis(500), Duration.ofMillis(1500));
        LoneNode node = ring.start(8);

        LongSummaryStatistics pauses = new LongSummaryStatistics();
        for (int i = 0; i < DRAWS; i++) {
            pauses.accept(awaitMillis(node, new Timer.Stabilise(0)));
        }

        assertEquals(525, (double) pauses.getMin(), 25);
        assertEquals(1475, (double) pauses.getMax(), 25);
    }

    @Test
    void looksUpKeysAllOverTheRingAtTheConfiguredRate() {
        Ring ring = new Ring(Beginning.COMPLETE, 0);
        ring.bits = 3;
        ring.lookupEvery = Optional.of(Duration.ofSeconds(10));
        LoneNode node = ring.start(0);

        LongSummaryStatistics pauses = new LongSummaryStatistics();
        for (int i = 0; i < DRAWS; i++) {
            pauses.accept(awaitMillis(node, new Timer.RandomLookup()));
        }

        List<Integer> keys = Lists.transform(
                node.observed(LookedUp.class), lookup -> lookup.id().intValue());
        assertEquals(DRAWS, keys.size());
        assertEquals(Set.of(0, 1, 2, 3, 4, 5, 6, 7), Set.copyOf(keys));
        assertEquals(1, pauses.getAverage() / 10_000, TOLERANCE);
    }

    @Test
    void staysAndIsAbsentForTheConfiguredMeanTimes() {
        LoneNode node = ring(8).start(8);

        LongSummaryStatistics sessions = new LongSummaryStatistics();
        LongSummaryStatistics absences = new LongSummaryStatistics();
        for (int i = 0; i < DRAWS; i++) {
            sessions.accept(awaitMillis(node, new Timer.Fail()));
            absences.accept(awaitMillis(node, new Timer.Return()));
        }

        assertEquals(1, sessions.getAverage() / 1_000_000, TOLERANCE);
        assertEquals(1, absences.getAverage() / 100_000, TOLERANCE);
    }

    @Test
    void failsWithoutNoticeAndThenOnlyWaitsForItsReturn() {
        Ring ring = ring(8, 21);
        ring.lookupEvery = Optional.of(Duration.ofSeconds(10));
        LoneNode node = ring.start(8);

        node.fire(new Timer.Fail());
        node.perform(new Action.Lookup("8"));

        assertEquals(List.of(), node.takeSaid());
        assertEquals(List.of(new Left(peer(8))), node.observed(Left.class));
        assertEquals(Set.of(new Timer.Return()), node.context.timers().keySet());
    }

    @Test
    void doesNotReportLeavingARingThatItHasNotJoined() {
        Ring ring = ring(8, 21);
        ring.begin = Beginning.EMPTY;
        LoneNode node = ring.start(21);

        node.fire(new Timer.Fail());

        assertEquals(List.of(), node.observed(Left.class));
    }

    /// Thirty random draws miss one of three nodes with a probability below 3 · (2/3)^30, or 2 in 100,000.
    @Test
    void returnsThroughARandomOtherNode() {
        LoneNode node = ring(8, 21, 26, 32).start(21);

        for (int i = 0; i < 30; i++) {
            failAndReturn(node);
        }

        assertEquals(
                Set.of(address(8), address(26), address(32)), Set.copyOf(Lists.transform(node.takeSaid(), Said::to)));
    }

    /// The identifiers with which the only node of a ring returns from its first two failures.
    private static List<BigInteger> identifiersAfterFailures(Identifiers identifiers) {
        Ring ring = ring(8);
        ring.bits = 16;
        ring.placement = new Placement(identifiers, Optional.empty());
        LoneNode node = ring.start(8);
        failAndReturn(node);
        failAndReturn(node);
        return node.observed(Linked.class).stream()
                .skip(1)
                .map(linked -> linked.self().id())
                .toList();
    }

    /// The identifiers are the last four digits that `sha1sum` prints for n8:1#1 and n8:1#2.
    @Test
    void returnsAsAnotherMemberEachTime() {
        assertEquals(List.of(id(0x3c94), id(0xb260)), identifiersAfterFailures(Identifiers.ADDRESS));
    }

    @Test
    void drawsEachNewIdentifierIfIdentifiersAreRandom() {
        Set<BigInteger> distinct = new HashSet<>(identifiersAfterFailures(Identifiers.ADDRESS));

        distinct.addAll(identifiersAfterFailures(Identifiers.RANDOM));

        assertEquals(4, distinct.size());
    }
}
