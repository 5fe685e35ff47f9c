package dsim.scenarios.run.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The laws of verdicts beside random faults, over generated plans. The latencies are random, and the bug `no-repeat`
/// shows with only some seeds. `-Dplans=100` generates more plans.
class VerdictLawsTest {
    private static final int PLANS = Integer.getInteger("plans", 6);
    private static final int SEEDS = 8;
    private static final String CHAOS =
            "chaos: {kinds: [crash, pause, cut, loss], nodes: p, faults: 1..6, from: 3s, to: 20s}";

    private static final ImmutableList<String> AMONG_BYSTANDERS = ImmutableList.of(
            "cut: {from: c, to: server}",
            "partition: {blocks: [c, all]}",
            "crash: server",
            "pause: c",
            "loss: {between: [c, server], p: 90%}");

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

    /// An election, and a clock with its server, which take no part in the election.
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

    /// For each seed, the verdict of the deadline, and what the verdict rests on.
    private static List<String> verdicts(String yaml) {
        return runs(yaml).stream()
                .map(run -> run.verdicts().getFirst())
                .map(verdict -> verdict.isVacuous() ? "vacuous " + verdict.judged() : verdict.holds() ? "pass" : "fail")
                .toList();
    }

    /// Shortens the deadline of 10 s, so that about half of the seeds miss it.
    private static String withMedianDeadline(String yaml) {
        List<Duration> needed = runs(yaml).stream()
                .flatMap(run -> run.verdicts().getFirst().worstCase().stream())
                .sorted()
                .toList();
        return yaml.replace(
                "within: 10s", "within: " + needed.get(needed.size() / 2).toMillis() + "ms");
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

    /// Without probes, nobody notices the leader's crash, unless a random restart begins an election.
    @Test
    void aWrongFinalStateOfThePlanFailsWithRandomFaultsToo() throws IOException, BrokenRecordException {
        String whole = """
                stop: {at: 50s}
                nodes: {p: {run: bully, count: 5, params: {probe-every: never}}}
                faults: [{at: 2s, crash: p5}]
                chaos: {kinds: [crash], nodes: [p1, p2], from: 3s, to: 20s}
                expect: [{finally: leader-agreed}]
                """;
        assertTrue(verdicts(whole).contains("pass"), "no random fault hides the failure");

        lab.write("s.yaml", whole);
        assertEquals(Collections.nCopies(SEEDS, "fail"), column(report("sweep"), "verdict"));
        lab.write("s.yaml", whole.replace("never", "1s"));
        assertEquals(Collections.nCopies(SEEDS, "pass"), column(report("sweep"), "verdict"));
    }

    /// All ways to demand that a condition comes true.
    static Stream<String> formsOfAGoal() {
        List<String> events = List.of("", ", after: start", ", after: crash", ", after: calm");
        return Stream.concat(
                Stream.of("finally: leader-agreed"),
                Lists.cartesianProduct(List.of("", ", within: 20s"), events).stream()
                        .map(keys -> "eventually: leader-agreed" + String.join("", keys)));
    }

    /// The leader crashes during the first election. Without probes, only a random restart repairs that.
    @Tag("proof")
    @ParameterizedTest
    @MethodSource("formsOfAGoal")
    void noFormOfCheckLetsRandomFaultsHideAMissedGoal(String check) throws IOException, BrokenRecordException {
        String chaos = "chaos: {kinds: [crash], nodes: [p1, p2], from: 3s, to: 20s}";
        int hiddenByFaults = 0;
        for (Random random : generators().subList(0, PLANS / 2)) {
            String plan = """
                    stop: {at: 50s}
                    network: {latency: 5ms..20ms}
                    nodes: {p: {run: bully, count: 5, params: {probe-every: never}}}
                    faults: [{at: %dms, crash: p5}]
                    expect: [{%s}]
                    """.formatted(random.nextInt(1, 10), check);
            List<String> alone = verdicts(plan);
            List<String> drawn = verdicts(plan + chaos);
            lab.write("s.yaml", plan + chaos);
            List<String> judged = column(report("sweep"), "verdict");

            for (int i = 0; i < SEEDS; i++) {
                assertEquals(alone.get(i).equals("fail") ? "fail" : drawn.get(i), judged.get(i), plan + (i + 1));
                hiddenByFaults += alone.get(i).equals("fail") && drawn.get(i).equals("pass") ? 1 : 0;
            }
            lab.write("s.yaml", plan.replace("never", "1s") + chaos);
            assertEquals(Collections.nCopies(SEEDS, "pass"), column(report("sweep"), "verdict"), plan);
        }
        assertTrue(hiddenByFaults > 0, "no random fault hides a failure");
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(csv = @CsvSource(delimiter = '|', textBlock = """
            # The last crash comes after the random faults, so that they do not even move its deadline.
               | false
               | true
            2  | false
            2  | true
            26 | false
            """))
    void aSeedThatMissesADeadlineWithoutRandomFaultsFailsWithThem(Integer earliestCrash, boolean isStorm)
            throws IOException, BrokenRecordException {
        int hiddenByFaults = 0;
        for (Random random : generators().subList(0, PLANS / 2)) {
            String template = earliestCrash == null
                    ? election("none", "", "within: 10s")
                    : election(
                            pick(random, "none", "no-repeat"),
                            "{at: " + (earliestCrash + random.nextInt(10)) + "s, for: 12s, crash: leader}",
                            "after: crash, within: 10s");
            String plan = withMedianDeadline(template);
            String whole = plan + (isStorm ? "chaos: {storm: true, kinds: [crash], nodes: p, to: 30s}" : CHAOS);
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
    @CsvSource(delimiter = '|', textBlock = """
            ''                                           | fail
            {at: 2s, crash: p1},                         | LATE_RECOVERY
            {at: 2s, loss: {between: [p5, p], p: 100%}}, | NO_RECOVERY
            {at: 9s, partition: {of: p, into: 2}},       | SEPARATED
            """)
    void aFaultAmongBystandersChangesNoVerdict(String own, String verdictAtStake) {
        String chaos = "chaos: {kinds: [crash, pause], nodes: [p4, p5], faults: 1..6, from: 3s, to: 20s}";
        List<String> seen = new ArrayList<>();
        for (Random random : generators().subList(0, PLANS / 2)) {
            String bug = pick(random, "none", "no-repeat");
            String deadline = "within: " + random.nextInt(1, 10) + "ms";
            List<String> expected = verdicts(election(bug, own, deadline) + chaos);
            seen.addAll(expected);

            for (String fault : AMONG_BYSTANDERS) {
                String other = "{at: " + random.nextInt(1, 9) + "s, " + pick(random, "", "for: 15s, ") + fault + "}";
                String yaml = election(bug, own + other, deadline) + chaos;
                assertEquals(expected, verdicts(yaml), yaml);
            }
        }
        assertTrue(seen.stream().anyMatch(verdict -> verdict.contains(verdictAtStake)), seen.toString());
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partition: {blocks: [p5, all]} | heal: all             | heal
            crash: p5                      | restart: p5           | restart
            crash: p5                      | restart: last-crashed | restart
            crash: leader                  | restart: last-crashed | restart
            crash: leader                  | restart: p            | restart
            """)
    void allSpellingsOfAFaultGetTheSameVerdict(String fault, String ending, String event) {
        for (Random random : generators()) {
            // Random faults can make a crash wait for a leader. That moves the end of its duration, but not a restart.
            int from = random.nextInt(1, fault.contains("leader") ? 3 : 9);
            int to = from + random.nextInt(2, 9);
            String bug = pick(random, "none", "no-repeat");
            String deadline =
                    "within: " + pick(random, "1ms", "2s") + ", after: " + pick(random, "start", "calm", event);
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

    /// The returning node needs more than 1 ms to take over. A calm that waited for the written duration would begin
    /// after the run.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader   | at: 9s, restart: last-crashed                | 1ms | FAIL
            leader   | at: 9s, restart: last-crashed                | 5s  | PASS
            leader   | at: 9s, restart: p, when: leader-agreed      | 1ms | FAIL
            [p4, p5] | at: 8s, restart: p4}, {at: 9s, restart: p5   | 1ms | FAIL
            [p4, p5] | at: 8s, restart: p4                          | 1ms | VACUOUS
            """)
    void theCalmBeginsWhenTheLastCrashedNodeHasRestarted(String nodes, String restart, String within, Status verdict) {
        String yaml = election(
                "none",
                "{at: 2s, for: 60s, crash: " + nodes + "}, {" + restart + "}",
                "after: calm, within: " + within);

        assertEquals(verdict, ScenarioRun.evaluate(Scenario.parse(yaml)).outcome());
    }

    /// The nouns are those that dsim uses for its own doubts.
    @ParameterizedTest
    @ValueSource(strings = {"deadline", "missed deadline", "ambiguous id"})
    void theNounOfACheckChangesNoVerdict(String noun) {
        for (String chaos : List.of(CHAOS, "chaos: {storm: true}")) {
            Scenario scenario = Scenario.parse(election("none", "", "within: 5s") + chaos);
            RunResult run = ScenarioRun.evaluate(scenario);

            assertEquals(
                    FaultEffects.of(withoutAny("lease", run), scenario),
                    FaultEffects.of(withoutAny(noun, run), scenario));
        }
    }

    /// A run whose only check has found nothing to judge.
    private static RunResult withoutAny(String noun, RunResult run) {
        return new RunResult(
                run.scenario(),
                Status.VACUOUS,
                run.digest(),
                run.marks(),
                run.virtualNanos(),
                ImmutableList.of(Verdict.of("own", true, new Judged(0, noun), 0, "")),
                run.ledger(),
                run.metrics(),
                run.roles(),
                run.sections(),
                run.theory(),
                run.limitations(),
                run.doubts(),
                run.thrown(),
                run.ending(),
                run.plannedFaults(),
                run.finishedElection(),
                run.duties(),
                run.causes(),
                run.trail(),
                run.story(),
                run.hints());
    }

    @ParameterizedTest
    @CsvSource({"1, false", "0, true"})
    void aLastingCutExplainsAMissOnlyIfAJudgedNodeSendsAcrossIt(int sent, boolean mayHideFailure) throws IOException {
        PythonLab.assumePython();
        lab.write("a.py", """
                import socket, sys, time
                own, other, count = map(int, sys.argv[1:])
                sock = socket.socket(type=socket.SOCK_DGRAM)
                sock.bind(("", own))
                time.sleep(1)
                for _ in range(count):
                    sock.sendto(b"hello", ("localhost", other))
                time.sleep(99)
                """);
        lab.write("s.yaml", """
                stop: {at: 20s}
                nodes: {a: {python: a.py 6001 6002 %d}, b: {python: a.py 6002 6001 1}}
                faults: [{at: 500ms, partition: {blocks: [a, b]}}]
                chaos: {kinds: [pause], from: 3s, to: 8s, for: 1s}
                expect: [{eventually: {prints: done, node: a}, within: 5s}]
                """.formatted(sent));
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", ResourceLoader.folder(lab.directory()), Overrides.none())
                .orThrow();

        RunResult run = ScenarioRun.evaluate(scenario);

        assertEquals(Status.VACUOUS, run.outcome());
        assertEquals(mayHideFailure, FaultEffects.of(run, scenario).mayHideFailure());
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
