package dsim.scenarios.run.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands judge the plan apart from the random faults, and say what they have not tested.
class PlannedFaultsOnlyTest {

    private static final String DEADLINE = "eventually leader-agreed within 6s after crash";
    private static final String NO_FAILOVER = """
        stop: {at: 40s}
        nodes: {p: {run: bully, count: 4, params: {probe-every: never}}}
        faults: [{at: 5s, for: 15s, crash: leader}]
        chaos: {storm: true}
        expect: [{finally: leader-agreed}, {eventually: leader-agreed, within: 6s, after: crash}]
        """;

    private final PythonLab lab;

    PlannedFaultsOnlyTest(@TempDir Path directory) throws IOException {
        lab = new PythonLab(directory);
        lab.write("s.yaml", NO_FAILOVER);
    }

    private Map<?, ?> json(int exitCode, String command) throws BrokenRecordException {
        Shell.Said said = lab.dsim(command + " --json");
        said.assertSays(exitCode);
        return JsonReader.object(said.out());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hunt s.yaml",
                "sweep s.yaml",
                "sweep s.yaml --vary nodes.p.params.probe-every=1s,never",
                "hunt s.yaml --set chaos.edition=1 --set chaos.kinds=[duplicate]"
            })
    @Tag("proof")
    void givesTheCommandThatRepeatsAMissedDeadline(String command) throws BrokenRecordException {
        Map<?, ?> plan = (Map<?, ?>)
                Objects.requireNonNull(json(1, command + " --seeds 1..3").get("withoutRandomFaults"));

        assertEquals(DEADLINE, plan.get("check"));
        lab.dsim(JsonReader.text(plan, "replay").replaceFirst(".* run ", "run ").replace("'", ""))
                .assertSays(1, "11.000 s");
    }

    @Test
    void aSweepSuggestsTheRunOfTheFailedPlan() throws BrokenRecordException {
        Map<?, ?> report = json(1, "sweep s.yaml --seeds 1..2");
        Map<?, ?> plan = (Map<?, ?>) Objects.requireNonNull(report.get("withoutRandomFaults"));

        assertEquals(List.of(JsonReader.text(plan, "replay")), report.get("next"));
    }

    @Test
    void countsAFailureOfThePlanAsAFailingSeed() throws BrokenRecordException {
        Map<?, ?> report = json(1, "hunt s.yaml --seeds 1..3");

        assertEquals("3 of 3", report.get("failed") + " of " + report.get("seeds"));
        assertFalse(((List<?>) Objects.requireNonNull(report.get("story"))).isEmpty());
        assertFalse(String.valueOf(report.get("smallest")).contains("random"));
        json(1, "run hunt-s-1.yaml");
        json(0, "run hunt-s-1.yaml --set nodes.p.params.probe-every=1s --set nodes.p.count=4");
    }

    @Test
    void judgesNoCheckThatNeedsTheRandomFaults() throws IOException, BrokenRecordException {
        lab.write("s.yaml", """
            stop: {at: 40s}
            nodes: {p: {run: bully, count: 4}}
            faults: [{at: 5s, crash: leader}, {at: 15s, for: 9s, partition: {blocks: [p1, all]}, random: true}]
            expect: [{sometimes: two-leaders}, {eventually: leader-agreed, within: 6s, after: crash}, {eventually: leader-agreed, after: heal}]
            """);

        json(0, "hunt s.yaml --seeds 1..2");
        json(1, "hunt s.yaml --seeds 1..2 --no-shrink --set expect[1].within=2s");
    }

    @ParameterizedTest
    @CsvSource({"run s.yaml, 0", "sweep s.yaml --seeds 1..2, 1", "hunt s.yaml --seeds 1..2, 1"})
    @Tag("proof")
    void namesTheMovedDeadlinesAndTheMissingKinds(String command, int exitCode) throws BrokenRecordException {
        Map<?, ?> report = json(exitCode, command);

        assertEquals(exitCode == 0 ? List.of(DEADLINE) : null, report.get("movedDeadlines"));
        assertEquals(List.of("pause", "cut", "partition", "loss", "slow", "reorder"), report.get("faultsLeftOut"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run s.yaml", "sweep s.yaml --seeds 1..2", "hunt s.yaml --seeds 1..2"})
    void listsADeadlineThatOnlyRandomCrashesStart(String command) throws BrokenRecordException {
        Map<?, ?> report = json(0, command + " --set faults=");

        assertEquals(List.of(DEADLINE), report.get("movedDeadlines"));
        assertTrue(String.valueOf(report.get("answer")).contains("planned crash"));
    }

    /// The program is late only with some seeds. The random pauses end so late that they would hide that.
    @Test
    @Tag("proof")
    void aGradeFailsTheSameSeedsWithAndWithoutRandomFaults() throws IOException, BrokenRecordException {
        PythonLab.assumePython();
        lab.write(
                "ann/a.py",
                "import random, time\ntime.sleep(random.choice([1, 1, 3]))\nprint('ready')\ntime.sleep(99)");
        lab.write("s.yaml", """
                stop: {at: 20s}
                nodes: {a: {python: a.py, folder: ann}}
                chaos: {kinds: [pause], from: 5s, for: 1s}
                expect: [{finally: {prints: ready}, points: 3}, {eventually: {prints: ready}, within: 2s, points: 7}]
                """);
        List<List<String>> marks = new ArrayList<>();

        for (String option : List.of("--set chaos=", "--html m.html")) {
            Map<?, ?> report = json(1, "grade s.yaml ann --seeds 1..8 --no-variations " + option);
            Map<?, ?> row = (Map<?, ?>) ((List<?>) Objects.requireNonNull(report.get("students"))).getFirst();
            marks.add(Stream.of("points", "failedSeeds", "firstSeed")
                    .map(field -> String.valueOf(row.get(field)))
                    .toList());
        }

        assertEquals(marks.get(0), marks.get(1));
        assertEquals("3", marks.get(1).get(0));
        assertNotEquals("8", marks.get(1).get(1));
        json(1, "run m-ann.yaml");
    }

    /// Both programs print their line long before the storm is over, but only one prints it in time.
    @Test
    void aStormEarnsNoPointsForAMissedDeadline() throws IOException, BrokenRecordException {
        PythonLab.assumePython();
        for (String student : List.of("quick", "slow")) {
            Files.createDirectory(lab.directory().resolve(student));
            lab.write(
                    student + "/a.py",
                    "import time\ntime.sleep(%d)\nprint('ready')\ntime.sleep(99)"
                            .formatted(student.equals("slow") ? 4 : 2));
        }
        lab.write("s.yaml", """
            stop: {at: 20s}
            nodes: {a: {python: a.py, folder: quick}, server: {run: uppercase-server}, c: {run: uppercase-client}}
            faults: [{at: 1s, crash: server}]
            expect: [{finally: {prints: ready}, points: 3}, {eventually: {prints: ready}, within: 2s, after: crash, points: 7}]
            """);

        Map<?, ?> report = json(1, "grade s.yaml quick slow --storm --seeds 1..3 --no-variations");

        assertEquals(
                List.of("passed 10", "failed 3"),
                ((List<?>) Objects.requireNonNull(report.get("students")))
                        .stream()
                                .map(row -> ((Map<?, ?>) row).get("result") + " " + ((Map<?, ?>) row).get("points"))
                                .toList());
        assertEquals(List.of("crash", "cut", "partition", "loss"), report.get("faultsLeftOut"));
        assertFalse(report.toString().contains("No faults"));
        lab.dsim(
                        "grade s.yaml quick --seeds 1 --no-variations --set faults= --set expect[1].after=start --set expect[1].within=3s")
                .assertSays(0, "No faults");
    }
}
