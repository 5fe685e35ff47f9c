package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Gossip neighbours that need 3 s for an answer, when they are asked every 13 s.
class LateNeighboursTest {
    @ParameterizedTest
    @CsvSource({"gossip, 1", "gossip, 3", "gossip-lab, 1", "gossip-lab, 3"})
    void areAlive(String algorithm, int misses, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("late.yaml"), """
                stop: {at: 80s}
                nodes:
                  seed: {run: ALGORITHM-seed}
                  p: {run: ALGORITHM-peer, count: 2, start: {every: 200ms}, params: {messages: 0, misses: MISSES}}
                faults:
                  - {at: 25s, pause: p2, for: 4s}
                  - {at: 38s, pause: p2, for: 4s}
                  - {at: 51s, pause: p2, for: 4s}
                """.replace("ALGORITHM", algorithm)
                .replace("MISSES", Integer.toString(misses)));

        Shell.Said said = Shell.in(directory).run("run", "late.yaml", "--seed", "1", "--log", "json");

        said.assertSays(ExitCode.OK, "LivenessReply");
        assertFalse(said.out().contains("DeclaredDead"));
    }
}
