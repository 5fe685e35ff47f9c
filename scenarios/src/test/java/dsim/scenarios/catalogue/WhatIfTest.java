package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.Status;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.Sample;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Every lab answers "what if?": under faults, late starts and other sizes, its verdict and its answer agree with
/// [LabGoals].
class WhatIfTest {
    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    /// A lab, with the group whose size varies, the times of an early and a late crash, and fewer seeds if it is slow.
    record Lab(
            String scenario,
            Function<LabGoals, LabGoals.Goal> goal,
            String group,
            int fewer,
            String early,
            String late,
            int seeds) {}

    private static final ImmutableList<Lab> LABS = ImmutableList.of(
            new Lab("uppercase-datagram-lost", LabGoals::uppercase, "lucky", 1, "2005ms", "3s", 3),
            new Lab("gcd-greetings", LabGoals::greetings, "m", 1, "1001ms", "2s", 3),
            new Lab("gcd-birthday-election", LabGoals::election, "student", 2, "300ms", "10s", 3),
            new Lab("arbitrage-bellman-ford", LabGoals::arbitrage, "detector", 1, "1ms", "5s", 3),
            new Lab("chord-lab", LabGoals::chord, "n", 3, "20s", "70s", 2),
            new Lab("bitcoin-lab", LabGoals::bitcoin, "client", 1, "100ms", "1s", 2),
            new Lab("gossip-lab", LabGoals::gossip, "peer", 3, "10s", "50s", 2),
            new Lab("cristian-lab", LabGoals::clocks, "phone", 0, "1ms", "5s", 3),
            new Lab("berkeley-lab", LabGoals::clocks, "kmc", 0, "1s", "10s", 3),
            new Lab("ring-process-five-starts", LabGoals::election, "p", 3, "500ms", "1065ms", 3),
            new Lab("torrent-server-against-peers", LabGoals::distribution, "peer", 3, "1s", "60s", 1));

    @TempDir
    private Path directory;

    static Stream<Arguments> allLabs() {
        return grid(LABS.stream());
    }

    private static Stream<Arguments> grid(Stream<Lab> labs) {
        return labs.flatMap(lab ->
                changes(lab).stream().map(change -> Arguments.of(Named.of(lab.scenario, lab), change)));
    }

    private static List<String> changes(Lab lab) {
        Scenario written = read(lab.scenario, Overrides.none());
        List<String> changes = new ArrayList<>(
                List.of("network.loss=1%", "network.loss=10%", "network.loss=100%", "network.latency=300ms"));
        for (Group group : written.groups()) {
            if (group.name().equals(lab.group)) {
                changes.add("nodes." + lab.group + ".count=" + 3 * group.size());
                String first = group.addresses().getFirst().host();
                String middle = group.addresses().get(group.size() / 2).host();
                changes.add("faults=[{at: %s, for: 2s, crash: %s}]".formatted(lab.late, middle));
                changes.add("nodes.%s.start=%s".formatted(middle, lab.late));
                changes.add("faults=[{at: %s, for: 5s, partition: [[%s], [all]], may-be-idle: true}]"
                        .formatted(lab.early, first));
                if (lab.fewer < group.size()) {
                    changes.add("nodes." + lab.group + (lab.fewer == 0 ? "=" : ".count=" + lab.fewer));
                }
            }
            changes.add(crash(lab.early, group.addresses().getFirst().host()));
            changes.add(crash(lab.late, group.addresses().get(group.size() / 2).host()));
        }
        if (lab.scenario.matches("(ring|gcd-birthday).*")) { // p5 starts the election, and student5 joins last
            Stream.of("900ms", lab.late).forEach(time -> changes.add(crash(time, lab.group + 5)));
        }
        return changes.stream().distinct().toList();
    }

    private static String crash(String time, String node) {
        return "faults=[{at: %s, crash: %s}]".formatted(time, node);
    }

    private static Scenario read(String name, Overrides overrides) {
        return new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), overrides)
                .orThrow();
    }

    @ParameterizedTest
    @MethodSource("allLabs")
    @Tag("proof")
    void verdictAndAnswerAreAboutTheGoal(Lab lab, String change) {
        assertAll(IntStream.rangeClosed(1, Sample.BEFORE_RELEASE.of(lab.seeds, 1))
                .mapToObj(seed -> () -> compare(lab, change, seed)));
    }

    private void compare(Lab lab, String change, int seed) {
        LabGoals events = new LabGoals();
        RunResult result = ScenarioRun.evaluate(
                read(lab.scenario, Overrides.none().withSet(change).withSet("seed=" + seed)), events);
        LabGoals.Goal goal = lab.goal.apply(events);

        String answer = Shell.in(directory)
                .with("COLUMNS", "80")
                .run("run", lab.scenario, "--brief", "--seed=" + seed, "--set", change)
                .out();

        assertEquals(goal.isReached(), result.outcome() == Status.PASS, answer);
        String words = answer.replaceAll("[\\s\u00a0]+", " ");
        // A failure moves the lab's other results to the details.
        String told = goal.isReached()
                ? words
                : Shell.in(directory)
                        .run("run", lab.scenario, "--details", "--seed=" + seed, "--set", change)
                        .out()
                        .replaceAll("\\s+", " ");
        goal.facts().forEach(fact -> assertTrue(told.contains(fact), fact + " is missing in " + answer));

        assertTrue(answer.lines().allMatch(line -> line.length() <= 80), answer);
        assertFalse(words.matches(".*(done-between|Run for longer|Run until).*"), answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip-lab", "chord-lab", "cristian-lab", "berkeley-lab"})
    @Tag("proof")
    void tcpCopesWithLoss(String name) {
        for (String loss : List.of("1%", "10%")) {
            long passed = IntStream.rangeClosed(1, 10)
                    .mapToObj(seed -> read(
                            name,
                            Overrides.none().withSet("network.loss=" + loss).withSet("seed=" + seed)))
                    .filter(scenario -> ScenarioRun.evaluate(scenario).outcome() == Status.PASS)
                    .count();

            assertTrue(passed >= 9, passed + " of 10 seeds pass at " + loss);
        }
    }
}
