package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.gossip.study.Joins;
import dsim.document.Command;
import dsim.scenarios.model.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The options of the advised command. A first link takes 1 s and a whole join 2 s, so the advised gap is 3 s.
class NextStudyTest {

    private static final List<Joins.Times> TIMES = List.of(
            new Joins.Times(Duration.ofSeconds(1), Duration.ofSeconds(1)),
            new Joins.Times(Duration.ofMillis(10), Duration.ofSeconds(2)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        at: 1h                 | 20 | 2s | 5 | --sizes 50
        at: 1h                 | 20 | 2s | 9 | --sizes 50 --seeds 11..15
        at: 1h                 | 20 | 1s | 5 | --sizes 50 --set nodes.p.start.every=3s
        at: 101s               | 20 | 2s | 5 | --sizes 50
        at: 50s                | 20 | 2s | 5 | --sizes 50 --set stop.at=110s
        done-between: 50s..70s | 20 | 2s | 5 | --sizes 50 --set stop.at=110s
        when: quiescent        | 20 | 2s | 5 | --sizes 50
        at: 50s                | 50 | 2s | 9 | --set stop.at=101s
        at: 50s                | 50 | 2s | 2 | --set stop.at=101s --seeds 11..15
        at: 1h                 | 50 | 2s | 2 | ''
        """)
    void makesOnlyTheNeededChanges(String stop, int peers, String every, int seeds, String expected) {
        String yaml =
                "stop: {%s}\nnodes: {seed: {run: gossip-seed}, p: {run: gossip-peer, count: %d, start: {every: %s}}}"
                        .formatted(stop, peers, every);
        NextStudy next = study(yaml, seeds, "");

        next.letEnoughPeersJoin();

        assertEquals(expected, options(next));
        assertEquals(!expected.isEmpty(), next.isChanged());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        100s | --links 2 --sizes 50 --set faults=[]
        101s | --crash p2@5s --links 2 --sizes 50
        """)
    void replacesContraryOptionsAndLeavesOutACrashAmongTheJoins(String crash, String expected) {
        NextStudy next = study("""
            stop: {at: 1h}
            nodes: {seed: {run: gossip-seed}, p: {run: gossip-peer, count: 20, start: {every: 2s}}}
            faults: [{at: 1s, for: 1s, pause: seed}, {at: %s, crash: p1}]
            """.formatted(crash), 5, "--set nodes.p.count=20 --crash p2@5s --links 2 --sizes 10,20");

        next.letEnoughPeersJoin();

        assertEquals(expected, options(next));
    }

    @Test
    void replacesTheUsersOwnStopAndNamesThatChange() {
        NextStudy next = study("""
            stop: {at: 50s}
            nodes: {seed: {run: gossip-seed}, p: {run: gossip-peer, count: 50, start: {every: 2s}}}
            """, 5, "--set stop.at=50s");

        next.letEnoughPeersJoin();

        assertEquals("--set stop.at=101s", options(next));
        assertTrue(next.explanation().endsWith("It stops later."), next.explanation());
    }

    @Test
    void startsOneGroupAfterTheOther() {
        NextStudy next = study("""
            stop: {at: 1h}
            nodes:
              seed: {run: gossip-seed, count: 5}
              q: {run: gossip-peer, count: 2, start: 2s}
              p: {run: gossip-peer, count: 5, start: 1s}
            """, 5, "");

        next.letEnoughPeersJoin();

        assertEquals(
                "--set nodes.p.count=48 --set nodes.p.start.every=3s --set nodes.q.start={at: 145s, every: 3s}",
                options(next));
    }

    @ParameterizedTest
    @CsvSource({"5, 2, 11..20", "5, 2.1, 11..25", "2, 2, 11..15"})
    void raisesTheSeedsInStepsOfFive(int seeds, double factor, String expected) {
        NextStudy next = study(
                "stop: {at: 1h}\nnodes: {seed: {run: gossip-seed}, p: {run: gossip-peer}}", seeds, "--seeds 11..12");

        next.multiplySeeds(factor);

        assertEquals("--seeds " + expected, options(next));
    }

    private static NextStudy study(String yaml, int seeds, String options) {
        return new NextStudy(
                new Command(ImmutableList.copyOf(options.split(" ", -1))),
                Scenario.parse(yaml),
                TIMES,
                LongStream.range(11, 11 + seeds).boxed().toList());
    }

    private static String options(NextStudy next) {
        return String.join(" ", next.command().words()).strip();
    }
}
