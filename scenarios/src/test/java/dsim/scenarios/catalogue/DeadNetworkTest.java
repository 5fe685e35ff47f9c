package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.SmallerInputs;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A shipped scenario does not pass if its network dies for good when all its deadlines have been met. If the nodes
/// have nothing more to send, the fault has no effect, so the run is vacuous.
class DeadNetworkTest {

    private static final int NODES_MAX = 21;

    /// The slowest check waits for three missed synchronizations, a minute apart, and then for two further minutes.
    private static final Duration OUTAGE = Duration.ofMinutes(6);

    /// The scenarios that rightly pass, under the reason.
    private static final String SURVIVORS = """
        # The work is done: all prices are searched, all clocks are set, all messages are heard, or all files are copied.
        arbitrage-bellman-ford, cristian-lab, gossip-bug-forgets-first
        torrent-free-riders, torrent-peers-come-and-go, torrent-seed-leaves, torrent-server-against-peers
        # The clocks still agree, because they do not drift. The answer says that the master's rounds have stopped.
        berkeley-course-mistakes, berkeley-lab
        # Without probes, all nodes still follow the same running leader.
        bully-bug-old-leader
        # The scenario shows a failure.
        chord-original-loses-ring, chord-partition
        """;

    static Stream<String> swarms() {
        return ChangedScenario.REGISTRY.scenarios().names().stream().filter(DeadNetworkTest::isSwarm);
    }

    static Stream<String> others() {
        return ChangedScenario.REGISTRY.scenarios().names().stream().filter(name -> !isSwarm(name));
    }

    /// A swarm copies a large file, which takes seconds.
    private static boolean isSwarm(String name) {
        return name.startsWith("torrent-");
    }

    @ParameterizedTest
    @MethodSource("others")
    @Tag("proof")
    void doesNotPass(String name) {
        assertPassesOnlyAsASurvivor(name);
    }

    @ParameterizedTest
    @MethodSource("swarms")
    @Tag("proof")
    void passesOnlyIfTheSwarmIsDone(String name) {
        assertPassesOnlyAsASurvivor(name);
    }

    private static void assertPassesOnlyAsASurvivor(String name) {
        String small = Stream.concat(
                        Stream.of(name), SmallerInputs.fewerNodes(ChangedScenario.of(name), NODES_MAX).stream())
                .collect(Collectors.joining("; "));
        Scenario healthy = ChangedScenario.of(small);
        long endMillis = ScenarioRun.evaluate(healthy).virtualNanos() / 1_000_000;
        Scenario dying =
                ChangedScenario.of("%s; stop={at: %dms}; faults[%d]={at: %dms, loss: {between: [all, all], p: 100%%}}"
                        .formatted(
                                small,
                                endMillis + OUTAGE.toMillis(),
                                healthy.faults().entries().size(),
                                endMillis));

        Status outcome = ScenarioRun.evaluate(dying).outcome();

        assertEquals(isSurvivor(name), outcome == Status.PASS, name + ": " + outcome);
    }

    private static boolean isSurvivor(String name) {
        return SURVIVORS
                .lines()
                .filter(line -> !line.startsWith("#"))
                .flatMap(Splitter.on(", ")::splitToStream)
                .anyMatch(name::equals);
    }
}
