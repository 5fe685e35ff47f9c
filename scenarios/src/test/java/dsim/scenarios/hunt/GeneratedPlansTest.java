package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Random faults neither rescue a broken election nor blame a correct one, whatever the plan is. The broken election
/// never probes its leader. `-Dplans=1000` generates more plans.
class GeneratedPlansTest {

    private static final int PLANS = Integer.getInteger("plans", 20);
    private static final int SEEDS = 3;

    @TempDir
    Path directory;

    /// The highest node crashes and restarts, and there is one other fault. Times are in milliseconds.
    private record Plan(String probeEvery, int crashAt, int downFor, String otherFault, String deadline, int chaosTo) {

        static Plan of(int number, String probeEvery) {
            Random random = new Random(new Random(number).nextLong());
            return new Plan(
                    probeEvery,
                    random.nextInt(2_000, 12_000),
                    pick(random, List.of(1_000, 7_000, 12_000)),
                    "at: " + random.nextInt(1_000, 20_000) + "ms, "
                            + pick(random, List.of("", "for: 10ms, ", "for: 2s, ", "for: 6s, "))
                            + pick(random, List.of("pause: p1", "crash: p3", "partition: {blocks: [p2, all]}")),
                    "within: " + pick(random, List.of("500ms", "2s", "5s")) + ", after: "
                            + pick(random, List.of("start", "crash", "crash", "restart", "calm")),
                    random.nextInt(5_000, 28_000));
        }

        private static <T> T pick(Random random, List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }

        String withDuration() {
            return with("{at: %dms, for: %dms, crash: p4}".formatted(crashAt, downFor));
        }

        String withRestart() {
            return with("{at: %dms, crash: p4}, {at: %dms, restart: p4}".formatted(crashAt, crashAt + downFor));
        }

        private String with(String crash) {
            return """
                stop: {at: 35s}
                network: {latency: 1ms..20ms}
                nodes: {p: {run: bully, count: 4, params: {probe-every: %s, answer-within: 500ms}}}
                faults: [%s, {%s, may-be-idle: true}]
                expect: [{eventually: leader-agreed, %s}]
                """.formatted(probeEvery, crash, otherFault, deadline);
        }

        String storm(String kinds) {
            return "chaos: {storm: true, kinds: [" + kinds + "], to: " + chaosTo + "ms}";
        }
    }

    private static List<Plan> plans() {
        return IntStream.range(0, PLANS)
                .boxed()
                .flatMap(number -> Stream.of(Plan.of(number, "1s"), Plan.of(number, "never")))
                .toList();
    }

    /// The plans that fail with any seed, if there are no random faults.
    private static List<Plan> failingPlans() {
        List<Plan> plans = plans().stream()
                .filter(plan -> verdicts(plan.withRestart()).contains(Status.FAIL))
                .toList();
        assertTrue(plans.size() >= PLANS / 4, "only " + plans.size() + " plans fail");
        return plans;
    }

    private static List<Status> verdicts(String yaml) {
        Scenario scenario = Scenario.parse(yaml);
        return IntStream.rangeClosed(1, SEEDS)
                .mapToObj(seed ->
                        ScenarioRun.evaluate(scenario.withSeed(Seed.of(seed))).outcome())
                .toList();
    }

    private void assertFails(String yaml, String command) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), yaml);
        Shell.Said said = Shell.in(directory).run((command + " s.yaml --jobs 1 --seeds 1.." + SEEDS).split(" ", -1));
        assertEquals(1, said.exitCode(), yaml + said.out() + said.err());
    }

    @Tag("proof")
    @Test
    void aDeadlineThatIsMissedWithAnySeedFailsAHuntWithAStorm() throws IOException {
        for (Plan plan : failingPlans()) {
            assertFails(plan.withRestart(), "hunt --storm --no-shrink");
        }
    }

    @Test
    @Tag("proof")
    void duplicatesTurnNoFailureIntoAPass() throws IOException {
        for (Plan plan : failingPlans()) {
            assertFails(plan.withRestart() + plan.storm("duplicate"), "sweep");
        }
    }

    @Tag("proof")
    @Test
    void duplicatesTurnNoPassIntoAFailure() {
        for (Plan plan : plans()) {
            String yaml = plan.withRestart() + plan.storm("duplicate");
            List<Status> alone = verdicts(plan.withRestart());
            List<Status> drawn = verdicts(yaml);
            for (int i = 0; i < SEEDS; i++) {
                assertNotEquals(List.of(Status.PASS, Status.FAIL), List.of(alone.get(i), drawn.get(i)), yaml);
            }
        }
    }

    @Tag("proof")
    @Test
    void aCrashWithADurationGetsTheVerdictOfACrashWithARestart() {
        Set<Status> seen = EnumSet.noneOf(Status.class);
        for (Plan plan : plans()) {
            for (String chaos : List.of("", plan.storm("duplicate"), plan.storm(""))) {
                List<Status> expected = verdicts(plan.withRestart() + chaos);

                assertEquals(expected, verdicts(plan.withDuration() + chaos), plan.withDuration() + chaos);
                seen.addAll(expected);
            }
        }
        assertEquals(Set.of(Status.PASS, Status.FAIL, Status.VACUOUS), seen);
    }
}
