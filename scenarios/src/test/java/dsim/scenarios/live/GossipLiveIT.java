package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.live.EndpointException;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gossip network on real sockets of this machine. */
class GossipLiveIT {

    @TempDir
    private Path directory;

    private LiveRun seeds() throws EndpointException {
        return LiveRun.open(
                LivePlan.of(new ScenarioReader(AlgorithmRegistry.ofClassPath())
                        .live(ImmutableMap.of())
                        .read("seeds.yaml", "stop: {at: 60s}\nnodes: {seed: {run: gossip-lab-seed, count: 3}}\n")),
                AlgorithmRegistry.ofClassPath(),
                Optional.empty(),
                "test");
    }

    private Shell.Said run(String... arguments) {
        return Shell.in(directory).run(arguments);
    }

    @Test
    void findsPeersFromASeedFile() throws Exception {
        try (LiveRun seeds = seeds()) {
            Files.writeString(
                    directory.resolve("seeds.txt"),
                    "# the seeds of the class\n\n"
                            + seeds.addresses().values().stream()
                                    .map(address -> address + "   # one\n")
                                    .collect(Collectors.joining()));
            Thread elsewhere = new Thread(() -> seeds.carryOut(Optional.empty()));
            elsewhere.start();

            try (Running four = peers(" --count 4 --log-file outputfile.txt")) {
                four.prints("peer1 has joined", "peer2 has joined", "peer3 has joined", "peer4 has joined");
                // Peers that register at the same time may not learn of each other. A later one learns of all.
                try (Running late = peers("")) {
                    late.prints("has joined")
                            .stop()
                            .assertSays(
                                    ExitCode.OK,
                                    "peer has joined with 2 neighbours",
                                    "At the end, peer has 2 neighbours: 127.0.0.1:");
                }

                Shell.Said said = four.prints(" originates message 1 ").stop();

                assertEquals("dsim: read seeds.txt: 3 rows, none left out; 1 line skipped as comments\n", said.err());
                said.assertSays(ExitCode.OK, " " + links(said.out()) + " (peers 4, ");
            } finally {
                seeds.stop();
                elsewhere.join();
            }
        }
    }

    private static long links(String narration) {
        return Pattern.compile("(peer[0-9]) is connected to (peer[0-9])")
                .matcher(narration)
                .results()
                .map(link -> ImmutableSet.of(link.group(1), link.group(2)))
                .distinct()
                .count();
    }

    private Running peers(String options) {
        String line = "live gossip-peer --seeds seeds.txt --liveness-every never --answer-within " + Running.PATIENCE;
        return Shell.in(directory).start((line + options).split(" ", -1));
    }

    @Test
    void reportsUnansweredSeeds() throws IOException {
        Files.writeString(directory.resolve("seeds.txt"), "127.0.0.1:1\n");

        try (Running peer = peers("")) {
            Shell.Said said = peer.prints("peer cannot connect to 127.0.0.1").stop();

            assertEquals(ExitCode.UNREACHABLE, said.exitCode(), said.out());
            assertTrue(
                    said.err().endsWith("none left out\ndsim: too few seeds answered with a list of peers\n"),
                    said.err());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "127.0.0.1:5001\\nfoo | seeds.txt: line 2: expected HOST:PORT, found 'foo'",
                "127.0.0.1 5001\\n127.0.0.1,70000 | seeds.txt:2: a port must be 0 to 65535, not 70000",
                "127.0.0.1:0 | seeds.txt:1: port 0 is not a valid destination",
                "# nothing | is empty",
            })
    void rejectsUnreachableSeeds(String file, String error) throws IOException {
        Files.writeString(directory.resolve("seeds.txt"), file.replace("\\n", "\n"));

        Shell.Said said = run("live", "gossip-peer", "--seeds", "seeds.txt");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.complaints().contains(error), said.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "live gossip-peer | --seeds FILE is missing",
                "live gossip-peer --seeds none.txt | no such file: 'none.txt'",
                "live gossip-seed --dialect klingon | handout",
                "live gossip-peer --seeds none.txt --set misses=0 | no such file: 'none.txt'",
                "live gossip-seed --set dialet=json | Did you mean 'dialect'?",
            })
    void rejectsInvalidOptions(String line, String error) {
        Shell.Said said = run(line.split(" "));

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.complaints().contains(error), said.err());
    }

    @Test
    void namesOnlyTheConflictingTimesAsTheUserWritesThem() throws IOException {
        Files.writeString(directory.resolve("seeds.txt"), "127.0.0.1:5001\n");

        Shell.Said said = run("live", "gossip-peer", "--seeds", "seeds.txt", "--answer-within", "5min");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.complaints().contains("dsim: liveness-every (13s)"), said.err());
        assertTrue(said.complaints().contains("answer-within (5min)"), said.err());
    }
}
