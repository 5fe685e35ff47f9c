package dsim.scenarios.cli.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.base.Ticker;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExploreCommandTest {

    private static final Path SHIPPED = Path.of("docs", "explore").toAbsolutePath();
    private static final String BULLY = """
        stop: {at: 25s}
        network: {latency: 5ms..20ms}
        nodes: {p: {run: bully, count: 3, params: {probe-every: never}}}
        chaos: {kinds: [crash], for: 100ms..3s, to: 5s}
        expect: [{finally: leader-agreed}]
        """;

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void open() throws IOException {
        shell = Shell.in(directory);
        Files.writeString(directory.resolve("b.yaml"), BULLY);
    }

    private Shell.Said dsim(String line) {
        return shell.run(line.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "bully-bug-no-repeat, p, --bound 1",
        "bully-bug-old-leader, p, --bound 1",
        "gossip-bug-forgets-first, peer, --bound 1",
        "cristian-bug-late-answer, c, --window 0s..1.5s --set stop.at=4s",
        "raft-bug-lost-vote, n, --window 0s..500ms"
    })
    @Tag("proof")
    void writesAScenarioThatFailsOnlyWithTheBug(String exercise, String group, String options) {
        dsim("explore " + exercise + " " + options).assertSays(1, "Smallest failing scenario");

        String run = "run explore-" + exercise + ".yaml";
        dsim(run).assertSays(1);
        dsim(run + " --set nodes." + group + ".params.bug=none").assertSays(0);
    }

    @Test
    void placesTheCrashThatBreaksTheRing() {
        dsim("explore ring-bug-no-skip --faults stop --set faults= --set chaos.nodes=p1")
                .assertSays(1, "crash: p1}");

        dsim("run explore-ring-bug-no-skip.yaml --set nodes.p.params.bug=none --set nodes.late.params.bug=none")
                .assertSays(0);
    }

    @Test
    @Tag("proof")
    void findsTheAnnouncementsThatCrossInBully() {
        dsim("explore b.yaml --bound 3").assertSays(1, "with 3 deviations", "{delay: {message: p2->p1 Coordinator#1");
    }

    @Test
    void keepsANodeWithoutWhichTheCheckWouldFailAnyway() {
        exploreShipped("torrent", "--faults stop --set chaos.nodes=seed").assertSays(1, "crash: seed}");
        dsim("run explore-torrent-passes.yaml").assertSays(0);
    }

    @ParameterizedTest
    @CsvSource({"uppercase, client", "torrent, peer"})
    void findsThatARestartedClientGetsItsResult(String name, String group) {
        exploreShipped(name, "--bound 1 --faults crash --set chaos.nodes=" + group)
                .assertSays(0, "PASS");
    }

    /// The options that a scenario's comment gives; none if it has no such comment.
    private static String documentedOptions(String name) throws IOException {
        return Pattern.compile("(?m)^# .*explore with: (.*)$")
                .matcher(Files.readString(SHIPPED.resolve(name + ".yaml")))
                .results()
                .map(row -> row.group(1))
                .findFirst()
                .orElse("");
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(csv = @CsvSource(delimiter = '|', textBlock = """
        arbitrage | 1,549
        berkeley | 1,807
        berkeley-lab | 26
        bitcoin | 1,031
        bully | 14,737
        chang-roberts | 317
        chord | 341
        chord-clients | 75
        cristian | 3,907
        file-transfer | 395
        gcd-bully | 611
        gcd-client | 631
        gcd-nonsense | 788
        gossip | 871
        gossip-census | 1,063
        gossip-lab | 1,111
        raft | 24,547
        ring | 2,600
        torrent | 1,936
        torrent-client | 1,519
        uppercase | 235
        """))
    void completesBoundTwoForEachShippedAlgorithm(String name, String runs) throws IOException {
        exploreShipped(name, documentedOptions(name))
                .assertSays(0, "no failure in " + runs + " runs; bound 2 is complete");
    }

    private Shell.Said exploreShipped(String name, String options) {
        return shell.run(Stream.concat(
                        Stream.of("explore", SHIPPED.resolve(name + ".yaml").toString()),
                        Splitter.on(' ').omitEmptyStrings().splitToStream(options))
                .toArray(String[]::new));
    }

    @Tag("proof")
    @Test
    void reportsTheSameForAnyNumberOfJobs() {
        assertEquals(
                dsim("explore bully-bug-old-leader --jobs 1").out(),
                dsim("explore bully-bug-old-leader --jobs 7").out());
    }

    @Test
    void statesWhatIsCoveredAndWhatIsNot() {
        dsim("explore b.yaml --bound 1 --seeds 4..5")
                .assertSays(
                        0,
                        "4..5",
                        "0s to 5s",
                        "for 100ms or 3s",
                        "runs with more than 1 deviation",
                        "slow, loss, pause, stop",
                        "bound 1 is complete. This is not a proof");
    }

    @Test
    void isVacuousIfNoRunReachesItsDeadline() {
        dsim("explore bully-bug-no-repeat --bound 0 --set chaos= --set stop.at=1ms")
                .assertSays(5, "VACUOUS", "undecided: ");
    }

    @Test
    void saysWhichBoundIsCompleteAtTheTimeLimit() {
        AtomicLong now = new AtomicLong();
        shell = shell.with(new Ticker() {
            @Override
            public long read() {
                return now.addAndGet(1_000_000);
            }
        });

        dsim("explore b.yaml --for 300ms")
                .assertSays(0, "INCONCLUSIVE", "time limit reached in bound 2; bound 1 is complete");
    }

    @Test
    void showsTheLineOfALatencyWithoutBound() throws IOException {
        Files.writeString(directory.resolve("b.yaml"), BULLY.replace("latency: 5ms..20ms", "preset: wan"));

        dsim("explore b.yaml").assertSays(2, "2:19", "{preset: wan}", "latency: 5ms..20ms");
    }

    @ParameterizedTest
    @CsvSource({
        "--window 20s..21s, offers no deviation",
        "--window 0s..1h, the run stops before",
        "--window 2s, such as 0s..2s",
        "--faults clock, --faults",
        "--bound -1, --bound"
    })
    void refusesWrongOptions(String options, String message) {
        dsim("explore b.yaml " + options).assertSays(2, message);
    }
}
