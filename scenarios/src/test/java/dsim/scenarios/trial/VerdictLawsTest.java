package dsim.scenarios.trial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.JsonReader;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The laws of verdicts beside random faults, over generated plans. The latencies are random, and the bug {@code no-repeat} shows with only
 * some seeds. {@code -Dplans=100} generates more plans.
 */
class VerdictLawsTest {
    private static final int PLANS = Integer.getInteger("plans", 6);
    private static final int SEEDS = 8;
    private static final String CHAOS =
            "chaos: {kinds: [crash, pause, cut, loss], nodes: p, faults: 1..6, from: 3s, to: 20s}";

    private final PythonLab lab;

    VerdictLawsTest(@TempDir Path directory) throws IOException {
        lab = new PythonLab(directory);
    }

    private static List<Random> generators() {
        return new Random(1).longs(PLANS).mapToObj(Random::new).toList();
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** An election, and a clock with its server, which take no part in the election. */
    private static String election(String bug, String faults, String deadline) {
        return """
                stop: {at: 50s}
                network: {latency: 5ms..20ms}
                nodes:
                  p: {run: bully, count: 5, params: {bug: %s}}
                  server: {run: time-server}
                  c: {run: cristian, params: {every: 2s}}
                faults: [%s]
                expect: [{eventually: leader-agreed, %s}]
                """.formatted(bug, faults, deadline);
    }

    private static List<RunResult> runs(String yaml) {
        Scenario scenario = Scenario.parse(yaml);
        return IntStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> ScenarioRun.evaluate(scenario.withSeed(Seed.of(seed))))
                .toList();
    }

    /** For each seed, the verdict of the deadline, and what the verdict rests on. */
    private static List<String> verdicts(String yaml) {
        return runs(yaml).stream()
                .map(run -> run.verdicts().get(0))
                .map(verdict -> verdict.isVacuous() ? "vacuous " + verdict.judged() : verdict.holds() ? "pass" : "fail")
                .toList();
    }

    private Map<?, ?> report(String command) throws BrokenRecordException {
        return JsonReader.object(lab.dsim(command + " s.yaml --json --jobs 1 --seeds 1.." + SEEDS)
                .out());
    }

    private static List<String> column(Map<?, ?> sweep, String name) {
        return ((List<?>) Objects.requireNonNull(sweep.get("results")))
                .stream()
                        .map(run -> String.valueOf(((Map<?, ?>) run).get(name)))
                        .toList();
    }

    @Tag("proof")
    @Test
    void aSeedThatMissesADeadlineWithoutRandomFaultsFailsWithThem() throws IOException, BrokenRecordException {
        int hiddenByFaults = 0;
        for (Random random : generators()) {
            String crash = "{at: " + random.nextInt(2, 12) + "s, for: 12s, crash: leader}";
            String plan = random.nextInt(3) == 0
                    ? election("none", "", "within: " + random.nextInt(40, 70) + "ms")
                    : election("no-repeat", crash, "after: crash, within: " + random.nextInt(5, 10) + "s")
                            .replace("20ms}", "20ms, loss: 10%}");
            String whole = plan + pick(random, CHAOS, "chaos: {storm: true, kinds: [crash], nodes: p, to: 30s}");
            List<String> alone = verdicts(plan);
            List<RunResult> drawn = runs(whole);
            lab.write("s.yaml", whole);

            Map<?, ?> sweep = report("sweep");

            for (int i = 0; i < SEEDS; i++) {
                boolean failsAlone = alone.get(i).equals("fail");
                assertEquals(
                        failsAlone || drawn.get(i).outcome() == Status.FAIL,
                        column(sweep, "verdict").get(i).equals("fail"),
                        whole + ", seed " + (i + 1));
                hiddenByFaults += i > 0
                                && failsAlone
                                && alone.contains("pass")
                                && drawn.get(i).outcome() == Status.PASS
                        ? 1
                        : 0;
            }
            assertEquals(Lists.transform(drawn, RunResult::digest), column(sweep, "digest"));
            assertEquals(sweep, report("sweep"), "from the journal");
            assertEquals(sweep.get("failed"), report("hunt --no-shrink").get("failed"), whole);
        }
        assertTrue(hiddenByFaults > 0, "no plan has a failure that depends on the seed");
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cut: {from: c, to: server}",
                "partition: {blocks: [c, all]}",
                "crash: server",
                "pause: c",
                "loss: {between: [c, server], p: 90%}"
            })
    void aFaultAmongBystandersChangesNoVerdict(String fault) {
        for (Random random : generators()) {
            String bug = pick(random, "none", "no-repeat");
            String own = pick(random, "", "{at: 19s, crash: p5}, ", "{at: 9s, partition: {of: p, into: 2}}, ");
            String deadline = "within: " + random.nextInt(1, 60) + "ms";
            String other = "{at: " + random.nextInt(1, 9) + "s, " + pick(random, "", "for: 15s, ") + fault + "}";
            String yaml = election(bug, own + other, deadline) + CHAOS;

            assertEquals(verdicts(election(bug, own, deadline) + CHAOS), verdicts(yaml), yaml);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"partition: {blocks: [p5, all]} | heal: all", "crash: p5 | restart: p5"})
    void allSpellingsOfAFaultGetTheSameVerdict(String fault, String ending) {
        for (Random random : generators()) {
            int from = random.nextInt(1, 9);
            int to = from + random.nextInt(2, 9);
            String bug = pick(random, "none", "no-repeat");
            String deadline = "within: " + pick(random, "1ms", "2s") + ", after: " + pick(random, "start", "calm");
            // A heal would also end a random cut, so that the spellings would no longer describe the same faults.
            String chaos = pick(random, "", CHAOS.replace("cut, ", ""), CHAOS.replace("cut, ", ""));
            List<String> expected = verdicts(
                    election(bug, "{at: %ds, for: %ds, %s}".formatted(from, to - from, fault), deadline) + chaos);

            for (String duration : List.of("", "for: 35s, ")) {
                String yaml = election(
                                bug,
                                "{at: %ds, %s%s}, {at: %ds, %s}".formatted(from, duration, fault, to, ending),
                                deadline)
                        + chaos;
                assertEquals(expected, verdicts(yaml), yaml);
            }
        }
    }

    @Test
    void aDeadlineThatBeginsAfterTheRandomFaultsIsJudged() {
        for (Random random : generators()) {
            String partition = "{at: %ds, for: 20s, partition: {blocks: [p5, all]}}".formatted(random.nextInt(2, 16));
            String correct = election("none", partition, "within: 10s, after: heal") + CHAOS;

            assertEquals(Collections.nCopies(SEEDS, "pass"), verdicts(correct), correct);
            assertEquals(
                    Collections.nCopies(SEEDS, "fail"),
                    verdicts(correct.replace("within: 10s", "within: 1ms")),
                    correct);
        }
    }
}
