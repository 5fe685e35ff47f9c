package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A lab that a student has changed still gives the right numbers, and names the cause of a failure.
class ChangedLabsTest {

    @TempDir
    private Path directory;

    /// The start, the crash and the restart cause one election each, even if the highest node is the first to start.
    @Test
    void nodesThatStartAtOneInstantHoldOneElection() {
        JsonNode runs = json("sweep bully-leader-crash --loss 0% --seeds 1..30").get("results");

        assertEquals(
                List.of(3),
                runs.valueStream()
                        .map(run -> run.at("/metrics/election.count").asInt())
                        .distinct()
                        .toList());
    }

    /// The first election skips p3, and costs 8 + 7 messages. The second costs 8 + 8.
    @Test
    void anElectionWithoutAgreementDoesNotIncludeTheNext() {
        WorkedExample.of(
                        directory,
                        "ring-process-five-starts",
                        "faults=[{at: 0.5s, for: 10s, partition: {blocks: [p3, all]}}, {at: 45s, for: 1s, crash: p2}]")
                .has("/elections/0/messages", 15)
                .has("/elections/1/messages", 16)
                .has("/metrics/election.count", 2)
                .has("/metrics/election.count/leaderless", 1)
                .has("/metrics/election.duration", 45, 0.2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gcd-birthday-election --latency 100ms | 0 | 14 when nodes join | student2 joins",
                "gcd-birthday-election | 0 | 3 when student2 joins | nodes join",
                "gcd-birthday-election --partition student4@14s --crash student1@15s | 1 | 14.000 | 2 other faults",
                "gcd-birthday-election --partition student4@14s --crash student1@10s | 1 | 14.000 | 2 other faults",
                "gossip-lab --crash peer1@100s | 0 | Nobody reports the crash of peer3 | --until",
                "gossip-lab --set stop.at=2min | 1 | no neighbour has detected | Nobody reports",
                "gossip-lab --crash seed@40s+2s | 0 | is reported dead | Nobody reports",
                "gossip-lab --crash seed@40s --until 3min | 1 | 3 of 3 seeds crashed | no neighbour has detected",
                "file-transfer-loss --crash server@1s+1s | 1 | never ask again | has crashed",
                "file-transfer-loss --crash server@1s | 1 | server crashes | never ask again",
                "chord-paper-ring --ids 1,4,9 --nodes 4 | 2 | --nodes 3 | different",
                "chord-paper-ring --ids 1,4,4 | 2 | different | --nodes",
            })
    @Tag("proof")
    void namesTheCause(String arguments, int exitCode, String cause, String otherCause) {
        Shell.Said said = run("run " + arguments + " --brief");

        String text = (said.out() + said.err()).replaceAll("[\\s\\h]+", " ");
        assertEquals(exitCode, said.exitCode(), text);
        assertTrue(text.contains(cause), text);
        assertFalse(text.contains(otherCause), text);
    }

    private JsonNode json(String command) {
        return new ObjectMapper().readTree(run(command + " --json").out());
    }

    private Shell.Said run(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }
}
