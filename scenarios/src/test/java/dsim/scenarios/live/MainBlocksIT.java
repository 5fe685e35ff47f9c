package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.BlockFile;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.scenarios.MainNetwork;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A user who begins without the blocks of Bitcoin's main network. Each command is a process with an empty cache.
class MainBlocksIT {

    /// Written by 0.2.0 for its scenario `bitcoin-fetch-lossy`.
    private static final String RECORD = Path.of("src/test/resources/releases/0.2.0/files/bitcoin-fetch-lossy")
            .toAbsolutePath()
            .toString();

    @TempDir
    private Path directory;

    @BeforeEach
    void hasNoBlocksOnTheClassPath() {
        assumeTrue(MainBlocks.class.getResource("blocks-0-4312.blk") == null, "an earlier build has left the blocks");
    }

    private Program dsim(String blocks, String... args) throws IOException {
        return Program.withEnvironment(
                directory,
                ImmutableMap.of("DSIM_BITCOIN_BLOCKS", blocks, "XDG_CACHE_HOME", directory.toString()),
                args);
    }

    private void assertPrints(int exitCode, Program started, String... lines) throws IOException, InterruptedException {
        try (Program program = started) {
            for (String line : lines) {
                program.prints(line);
            }
            assertEquals(exitCode, program.exitCode());
        }
    }

    @Tag("proof")
    @Test
    void readsAStoredRecordAndWhatItsReplayNeeds() throws IOException, InterruptedException {
        assertPrints(
                ExitCode.USAGE,
                dsim("", "replay", RECORD),
                "eventually block-fetched",
                "fetch.duration",
                "needs the blocks 0 to 250",
                "live bitcoin --save-blocks");
    }

    @Test
    @Tag("proof")
    void isServedRegtestInTheirPlace() throws IOException, InterruptedException {
        try (Program node = dsim("", "serve", "bitcoin", "--port", "0")) {
            String address = "127.0.0.1:" + node.port();
            node.prints("serves the regtest chain");

            Shell.in(directory)
                    .run("live", "bitcoin", address, "--height", "170", "--answer-within", Running.PATIENCE)
                    .assertSays(ExitCode.OK, "block 170 of regtest");
        }
    }

    @Test
    @Tag("bitcoin-data")
    void replaysWithTheFirst301Blocks() throws IOException, InterruptedException {
        Files.write(
                directory.resolve("few.blk"),
                BlockFile.bytes(BitcoinNetwork.MAIN, MainNetwork.blocks().subList(0, 301)));

        assertPrints(ExitCode.OK, dsim("few.blk", "replay", RECORD), "identical");
    }

    @Test
    @Tag("bitcoin-data")
    void savesThemFromANodesFile() throws IOException, InterruptedException {
        Files.write(
                directory.resolve("blk00000.dat"),
                BlockFile.bytes(BitcoinNetwork.MAIN, MainNetwork.blocks().reverse()));

        assertPrints(ExitCode.OK, dsim("", "live", "bitcoin", "--save-blocks", "--offline", "blk00000.dat"), "saved");

        assertPrints(ExitCode.OK, dsim("", "replay", RECORD), "identical");
    }

    @Test
    @Tag("proof")
    void savesThemFromAPeer() throws IOException, InterruptedException {
        byte[] blocks = BlockFile.bytes(BitcoinNetwork.MAIN, MainNetwork.blocks());
        Path cache = directory.resolve("dsim/blocks-0-4312.blk");
        try (Program node = Program.dsim(directory, "serve", "bitcoin", "--port", "0")) {
            String address = "127.0.0.1:" + node.port();

            assertPrints(
                    ExitCode.UNREACHABLE,
                    dsim("", "live", "bitcoin", address, "--save-blocks", "--earlier-blocks", "9"));
            assertFalse(Files.exists(cache));
            assertPrints(
                    ExitCode.OK, dsim("", "live", "bitcoin", address, "--save-blocks", "--record", "s.rec"), "saved");
        }

        assertArrayEquals(blocks, Files.readAllBytes(cache));
        Files.delete(cache);
        assertPrints(ExitCode.OK, dsim("", "replay", "s.rec"), "saves no blocks");
        assertFalse(Files.exists(cache));
    }
}
