package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Status;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The runs that `done-between` extends.
class ExtendedRunsTest {

    private static final long PERIOD_NANOS = 20_000_000_000L;

    @TempDir
    private Path directory;

    /// The oracle is the run with a fixed end.
    @Test
    @Tag("proof")
    void areJudgedOnePeriodAfterTheirFirstSuccess() {
        Set<Status> seen = new TreeSet<>();
        for (int seed = 1; seed <= 20; seed++) {
            String lab = "berkeley-lab; network.latency=5ms..2s; seed=" + seed;
            long success = ScenarioRun.judge(ChangedScenario.of(lab + "; stop.recheck=false"))
                    .virtualNanos();
            long end = success == PERIOD_NANOS ? success : Math.min(success + PERIOD_NANOS, 30 * PERIOD_NANOS);

            RunResult run = ScenarioRun.judge(ChangedScenario.of(lab));

            assertEquals(end, run.virtualNanos(), lab);
            assertEquals(
                    ScenarioRun.judge(ChangedScenario.of(lab + "; stop.at=" + end + "ns"))
                            .outcome(),
                    run.outcome(),
                    lab);
            seen.add(run.outcome());
        }
        assertEquals(Set.of(Status.PASS, Status.FAIL), seen);
    }

    @Test
    void areCountedByASweep() {
        PrintedRun sweep = PrintedRun.of(directory, 1, "sweep berkeley-lab --latency 5ms..2s --seeds 1..10");

        long longer = sweep.json()
                .get("results")
                .valueStream()
                .filter(run -> run.get("virtualNanos").asLong() > PERIOD_NANOS)
                .count();
        assertEquals(longer, sweep.json().get("extended").asLong());
        assertEquals(Long.toString(longer), PrintedRun.numbersIn(sweep.sentence("were extended")));
    }

    /// Four peers send ten messages each, the last at about 570 s. The fifth peer crashes after two.
    @Test
    void waitForTheLastGossipMessageAndSaySo() {
        PrintedRun run = PrintedRun.of(directory, 0, "run gossip-lab --nodes 5 --gossip-every 60s");

        assertEquals(42, run.number("/metrics/gossip.coverage/messages"));
        assertEquals("150 750", PrintedRun.numbersIn(run.sentence("extended")));
    }
}
