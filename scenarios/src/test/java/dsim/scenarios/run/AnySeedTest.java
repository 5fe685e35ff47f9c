package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultimap;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.SmallerInputs;
import dsim.testkit.Sample;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The expectations of shipped scenarios hold for any seed, not only for their own. */
@Tag("proof")
class AnySeedTest {

    private static final int SEEDS = Sample.BEFORE_RELEASE.of(200);

    /** Large scenarios run with fewer seeds, so that each takes a second or two. */
    private static final long EVENTS_MAX = Sample.BEFORE_RELEASE.of(500_000);

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    /** The seeds whose runs end too soon after a fault, as their scenarios say. They must pass in a longer run. */
    private static final ImmutableMultimap<String, Integer> TOO_SHORT =
            ImmutableMultimap.of("gcd-connections-fail", 36);

    static ImmutableList<String> scenarios() {
        return REGISTRY.scenarios().names().stream()
                .filter(name -> !name.contains("-bug-")) // exercises fail on purpose
                .collect(ImmutableList.toImmutableList());
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void holds(String scenario) {
        assertHolds(scenario, SmallerInputs.shorterChain(scenario).toArray(String[]::new));
    }

    /** An announcement of f22 does not name the leader. Answers that are late must not make members follow another one forever. */
    @Test
    void findsTheUnnamedLeaderWhenConnectionsAreSlow() {
        assertHolds(
                "gcd-leader-crash",
                "network.loss=5%",
                "network.tcp=simple", // with a second for each lost SYN, this is a known limit
                "faults[1]=",
                "expect[3]=",
                "expect[2].within=100s",
                "stop.at=120s");
    }

    private static void assertHolds(String name, String... overrides) {
        Overrides all = Overrides.none();
        for (String override : overrides) {
            all = all.withSet(override);
        }
        Scenario scenario = new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), all)
                .orThrow();
        long[] events = {0};
        for (int seed = 1; seed <= SEEDS && events[0] < EVENTS_MAX; seed++) {
            RunResult result = ScenarioRun.of(scenario.withSeed(Seed.of(seed)), event -> events[0]++);
            if (TOO_SHORT.containsEntry(name, seed)) {
                assertEquals(Status.VACUOUS, result.outcome(), name + ", seed " + seed);
                Scenario longer = new ScenarioReader(REGISTRY)
                        .read(name + ".yaml", REGISTRY.scenarios(), all.withSet("stop.at=90s"))
                        .orThrow();
                result = ScenarioRun.of(longer.withSeed(Seed.of(seed)));
            }

            String failed = result.verdicts().stream()
                    .filter(verdict -> !verdict.holds())
                    .map(Verdict::toString)
                    .findFirst()
                    .orElse("");
            assertEquals(Status.PASS, result.outcome(), "dsim run " + name + " --seed " + seed + ": " + failed);
        }
    }
}
