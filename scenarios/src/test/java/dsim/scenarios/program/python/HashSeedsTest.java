package dsim.scenarios.program.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableMap;
import dsim.random.Seed;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.program.process.Launcher;
import dsim.scenarios.program.process.ProgramNode;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.testkit.Shell;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashSeedsTest {

    private final Console console;

    HashSeedsTest(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("peer.py"), "");
        console = Shell.in(directory).console();
    }

    private List<ProgramNode> nodes(int count, String keys) {
        String yaml = "stop: {at: 1s}\nnodes: {p: {python: peer.py, count: " + count + ", " + keys + "}}";
        return ProgramNode.all(Resolver.forReading(console)
                .scenario("s.yaml", yaml)
                .unchanged()
                .read()
                .orThrow());
    }

    private static List<Integer> draw(HashSeeds seeds, ProgramNode node, int processes) {
        return IntStream.range(0, processes)
                .mapToObj(
                        number -> seeds.next(new Launcher.Start(node, "", number, ImmutableMap.of(), Optional.empty())))
                .toList();
    }

    /// The hash seed 0 would switch Python's random hashes off.
    @ParameterizedTest
    @ValueSource(ints = {2, 7, 8, 12})
    void givesEachNodeAndEightRestartsAHashSeedThatNobodyElseHas(int count) {
        List<ProgramNode> nodes = nodes(count, "hash: own");
        for (int seed = 1; seed <= 20; seed++) {
            HashSeeds seeds = new HashSeeds(Seed.of(seed), nodes);

            assertThat(seeds.shared()).isBetween(1, 4);
            assertThat(draw(seeds, nodes.getFirst(), count + 8))
                    .doesNotHaveDuplicates()
                    .doesNotContain(seeds.shared())
                    .allMatch(hashSeed -> hashSeed >= 1 && hashSeed <= Math.max(8, count + 1) + 8);
        }
    }

    /// Stored runs of the old editions replay only with this order.
    @Test
    void letsEightHashSeedsTakeTurnsInAnOldEdition() {
        List<ProgramNode> nodes = nodes(10, "hash: own, edition: 7");
        List<Integer> turns = List.of(1, 2, 3, 4, 5, 6, 7, 8, 1, 2, 3, 4, 5);
        for (int seed = 1; seed <= 20; seed++) {
            HashSeeds seeds = new HashSeeds(Seed.of(seed), nodes);
            int first = turns.indexOf(seeds.shared());

            assertEquals(turns.subList(first, first + 10), draw(seeds, nodes.getFirst(), 10));
        }
    }

    /// Three quarters of 2,400 MiB are 1,800 MiB, which is 18 MiB for each of 100 nodes.
    @Test
    void leavesAQuarterOfTheMemoryFree() {
        HashMemory.requireOneRun(100, 2400L << 20);

        assertThrows(ProgramException.class, () -> HashMemory.requireOneRun(101, 2400L << 20));
    }

    /// By the estimate, twenty nodes need 680 MiB in three parallel runs, and 840 MiB in four.
    /// Of 1,000 MiB, only 750 are usable.
    @Test
    void allowsOnlyTheJobsThatFit() {
        assertThat(HashMemory.jobsMax(20, 1000L << 20)).isEqualTo(3);
        assertThat(HashMemory.jobsMax(20, 1200L << 20)).isEqualTo(4);
        assertThat(HashMemory.jobsMax(20, 480L << 20)).isEqualTo(1);
    }

    /// Two million fork servers would need 34 TiB.
    @Test
    void refusesNodesWhoseOwnHashSeedsCannotFitIntoTheMemory() {
        List<ProgramNode> own =
                Collections.nCopies(2_000_000, nodes(1, "hash: own").getFirst());
        List<ProgramNode> shared =
                Collections.nCopies(2_000_000, nodes(1, "hash: shared").getFirst());

        assertThrows(ProgramException.class, () -> new HashSeeds(Seed.of(1), own));
        assertThat(new HashSeeds(Seed.of(1), shared).shared()).isBetween(1, 4);
    }
}
