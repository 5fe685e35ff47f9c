package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A short answer says what its verdict leaves out.
class LabWarningsTest {

    @TempDir
    private Path directory;

    private String brief(String arguments) {
        return Shell.in(directory)
                .run(("run --brief " + arguments).split(" "))
                .out()
                .replaceAll("[\\s\\h]+", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            berkeley-lab               | --crash master@5s+2s               | lost kmc, mit, tapmi and sols
            berkeley-lab               | --partition master@10s             | no round in the last 92.5 s
            berkeley-lab --set nodes.master.params.every=1s | --partition master@10s | completes no round
            berkeley-lab --set nodes.kmc.params.every=1min | --partition master@10s | completes no round
            berkeley-lab               | --loss 30% --seed 8                | differ by up to
            gossip-lab --nodes 5       | --partition peer5@1s+80s           | peer5 joined late, so it need not get earlier messages
            gossip-lab --seed 778      | --crash seed1@100s+2s --until 200s | no seed removes it, and nobody tells seed3
            raft-leader-crash          | --partition n1@1ms                 | but n1 has not reached entry 2
            arbitrage-three-step-loops | --loss 50%                         | arbitrage.recall is
            """)
    @Tag("proof")
    void warnsOnlyAfterTheChange(String lab, String change, String warning) {
        String changed = brief(lab + " " + change);

        assertTrue(changed.contains(warning), changed);
        assertFalse(brief(lab).contains(warning));
    }

    @Test
    @Tag("proof")
    void aComparisonDoubtsTheAlphaOfFewPeers() {
        brief("gossip-lab --nodes 6 --out saved");

        String compared = brief("saved --nodes 9");

        assertTrue(compared.contains("overlay.alpha") && compared.contains("unreliable"), compared);
    }
}
