package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dsim.junit.SimTest;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The same seeds go through every command. The single runs are the oracle for the counts of the others.
class SameVerdictIT {

    private static final int SEEDS = 6;

    /// An annotation cannot name a temporary directory.
    private static final String SCENARIO = "target/same-verdict.yaml";

    @TempDir
    private Path directory;

    static class Example {
        @SimTest(scenario = SCENARIO, seeds = SEEDS)
        void passes() {}
    }

    private JsonNode json(String command) {
        Shell.Said said = new PythonLab(directory).dsim(command + " --json");
        assertFalse(said.out().isEmpty(), said.err());
        return new JsonMapper().readTree(said.out());
    }

    /// The nodes decide after 2 s and send nothing. So a loss always misses, and a crashed node restarts too late to
    /// decide.
    @ParameterizedTest
    @SampleOf(csv = @CsvSource(delimiter = '|', textBlock = """
        # nodes | decision | random faults | planned fault | hunt and grade | sweep and @SimTest
        2 | 1   | loss         | ''                                  | vacuous | vacuous
        2 | 1   | loss, pause  | ''                                  | pass    | pass
        2 | 1   | pause        | {at: 1s, cut: {from: p1, to: p2}}   | vacuous | vacuous
        2 | 1   | crash        | ''                                  | vacuous | vacuous
        3 | 1   | crash        | ''                                  | vacuous | pass
        2 | {n} | loss         | ''                                  | fail    | fail
        """))
    @Tag("proof")
    void countsEachSeedAsItsSingleRun(
            int nodes, String decision, String kinds, String planned, String ofEvery, String ofHalf)
            throws IOException {
        PythonLab.assumePython();
        write("""
                stop: {at: 3s}
                nodes: {p: {count: NODES, python: 'p.py DECISION', watch: [{line: 'is (.)', decide: $1}]}}
                faults: [PLANNED]
                chaos: {kinds: [KINDS], faults: 1, from: 1s, to: 1900ms, for: 500ms}
                expect: [{always: agreement}]
                """.replace("NODES", String.valueOf(nodes))
                .replace("DECISION", decision)
                .replace("PLANNED", planned)
                .replace("KINDS", kinds));
        Multiset<String> runs = singleRuns();
        String seeds = " --jobs 1 --seeds 1.." + SEEDS;

        JsonNode sweep = json("sweep ada/s.yaml" + seeds);
        JsonNode hunt = json("hunt ada/s.yaml --no-shrink" + seeds);

        for (JsonNode many :
                List.of(sweep, hunt, json("sweep ada/s.yaml" + seeds))) { // the second sweep reads the journal
            assertEquals(runs.contains("fail"), many.get("failed").asInt() > 0);
            assertEquals(runs.count("vacuous"), many.get("vacuous").asInt());
            assertEquals(runs.count("leftOut"), many.get("leftOut").asInt());
        }
        assertEquals(ofHalf, sweep.get("verdict").asString(), runs.toString());
        assertEquals(ofEvery, hunt.get("verdict").asString(), runs.toString());
        assertEquals(
                ofEvery, json("grade ada/s.yaml ada" + seeds).get("verdict").asString());
        assertEquals(ofHalf, verdictOfSimTest());
    }

    private void write(String scenario) throws IOException {
        PythonLab lab = new PythonLab(directory);
        lab.write("ada/p.py", "time.sleep(2); print('is', sys.argv[1]); time.sleep(99)");
        lab.write("ada/s.yaml", scenario);
        Files.writeString(
                Path.of(SCENARIO), scenario.replace("python:", "folder: '" + directory.resolve("ada") + "', python:"));
    }

    private Multiset<String> singleRuns() {
        Multiset<String> runs = HashMultiset.create();
        for (int seed = 1; seed <= SEEDS; seed++) {
            JsonNode run = json("run ada/s.yaml --seed " + seed);
            String verdict = run.get("verdict").asString();
            runs.add(verdict);
            if (verdict.equals("vacuous")
                    && run.get("faults")
                            .valueStream()
                            .allMatch(fault -> fault.get("affected").asInt() == 0)) {
                runs.add("leftOut");
            }
        }
        return runs;
    }

    private static String verdictOfSimTest() {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(DiscoverySelectors.selectClass(Example.class))
                .execute()
                .allEvents()
                .failed()
                .stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(thrown -> String.valueOf(thrown.getMessage()).startsWith("vacuous") ? "vacuous" : "fail")
                .findFirst()
                .orElse("pass");
    }
}
