package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.gossip.study.Joins;
import dsim.document.Command;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The options of the advised command. A first link takes 1 s and a whole join 2 s, so the advised gap is 3 s.
class NextStudyTest {

    private static final List<Joins.Times> TIMES = List.of(
            new Joins.Times(Duration.ofSeconds(1), Duration.ofSeconds(1)),
            new Joins.Times(Duration.ofMillis(10), Duration.ofSeconds(2)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        at: 1h                 |  20 | 2s | 5 | --sizes 100
        at: 1h                 |  50 | 2s | 9 | --sizes 100 --seeds 11..15
        at: 1h                 |  20 | 1s | 5 | --sizes 100 --set nodes.p.start.every=3s
        at: 201s               |  20 | 2s | 5 | --sizes 100
        at: 50s                |  20 | 2s | 5 | --sizes 100 --set stop.at=210s
        done-between: 50s..70s |  20 | 2s | 5 | --sizes 100 --set stop.at=210s
        when: quiescent        |  20 | 2s | 5 | --sizes 100
        at: 50s                | 100 | 2s | 9 | --set stop.at=201s
        at: 50s                | 100 | 2s | 2 | --set stop.at=201s --seeds 11..15
        at: 1h                 | 100 | 2s | 2 | ''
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
        200s | --links 2 --sizes 100 --set faults=[]
        201s | --crash p2@5s --links 2 --sizes 100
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
            nodes: {seed: {run: gossip-seed}, p: {run: gossip-peer, count: 100, start: {every: 2s}}}
            """, 5, "--set stop.at=50s");

        next.letEnoughPeersJoin();

        assertEquals("--set stop.at=201s", options(next));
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
                "--set nodes.p.count=98 --set nodes.p.start.every=3s --set nodes.q.start={at: 295s, every: 3s}",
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

    /// The manual says that a Python node with its own hash seed needs 18 MiB, and dsim keeps a quarter of the memory.
    @ParameterizedTest
    @CsvSource({"own, 2400, false", "own, 2300, true", "shared, 1000, false"})
    void offersSharedHashesOnlyIfAHundredPeersDoNotFit(
            String hash, long mebibytes, boolean isOffered, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("peer.py"), "");
        String yaml = """
            stop: {at: 1h}
            nodes:
              p: {python: peer.py, count: 20, hash: %s, start: {every: 2s}, watch: [{line: 'add (.*)', link: $1}]}
            """.formatted(hash);
        Scenario scenario = Resolver.forReading(Shell.in(directory).console())
                .scenario("s.yaml", yaml)
                .unchanged()
                .read()
                .orThrow();
        NextStudy next = study(scenario, 5, "", mebibytes);

        next.letEnoughPeersJoin();

        assertEquals("--sizes 100" + (isOffered ? " --set nodes.p.hash=shared" : ""), options(next));
        assertEquals(isOffered, next.explanation().contains("from a set"));
    }

    private static NextStudy study(String yaml, int seeds, String options) {
        return study(Scenario.parse(yaml), seeds, options, 8192);
    }

    private static NextStudy study(Scenario scenario, int seeds, String options, long mebibytes) {
        return new NextStudy(
                new Command(ImmutableList.copyOf(options.split(" ", -1))),
                scenario,
                TIMES,
                LongStream.range(11, 11 + seeds).boxed().toList(),
                mebibytes << 20);
    }

    private static String options(NextStudy next) {
        return String.join(" ", next.command().words()).strip();
    }
}
