package dsim.scenarios.request.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.lab.Lab;
import dsim.random.Seed;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.request.editing.ExerciseGenerator.Change;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.ResolvedText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import dsim.scenarios.yaml.YamlText;
import dsim.testkit.SampleOf;
import dsim.testkit.SeededTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A `--set` is never dropped, whether a lab's inputs are typed with it or saved first. The oracle is the same edit in
/// the exported scenario, which has no inputs.
class SetLawTest {

    private static final String PRICES = "0,USD,EUR,0.9\n0,EUR,GBP,0.9\n0,GBP,USD,1.3\n";

    /// Lets every run fail, so that a sweep prints its command.
    private static final String FAILING =
            " --set expect=[{\"at\":\"end\",\"metric\":\"messages.sent\",\"min\":1000000}]";

    /// A word of a shell, whose parts may be quoted.
    private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\\\\.|[^\\s'])++");

    @TempDir
    private Path root;

    private Commands dsim;

    /// Saves an exercise as `saved` in a new directory, and returns the text of `exported.yaml`.
    private String save(String exercise) throws IOException {
        dsim = new Commands(Files.createTempDirectory(root, "law"));
        Files.writeString(dsim.directory().resolve("prices.csv"), PRICES);
        dsim.json("run " + exercise + " --out saved");
        dsim.run("export saved --format scenario --out exported.yaml").assertSays(ExitCode.OK);
        return Files.readString(dsim.directory().resolve("exported.yaml"));
    }

    /// Empty if the command is refused.
    private Optional<String> digest(String arguments) {
        Shell.Said said = dsim.run("run " + arguments + " --json");
        return said.exitCode() == ExitCode.USAGE ? Optional.empty() : Optional.of(digestIn(said));
    }

    private static String digestIn(Shell.Said said) {
        assertTrue(said.out().startsWith("{"), said.err());
        return JsonMapper.shared().readTree(said.out()).required("digest").asString();
    }

    @SeededTest(seeds = 5)
    void holdsForAFewLists(Seed seed) throws IOException {
        ExerciseGenerator generator = new ExerciseGenerator(seed);

        assertLaw(generator.withLists(), generator, 1);
    }

    @Tag("proof")
    @SeededTest(seeds = 20)
    void holdsForLists(Seed seed) throws IOException {
        ExerciseGenerator generator = new ExerciseGenerator(seed);

        assertLaw(generator.withLists(), generator, 4);
    }

    @Tag("proof")
    @SeededTest(seeds = 1)
    void holdsForEachLab(Seed seed) throws IOException {
        ExerciseGenerator generator = new ExerciseGenerator(seed);

        for (Lab lab : Labs.ALL) {
            assertLaw(generator.withExample(lab), generator, 1);
        }
    }

    private void assertLaw(String exercise, ExerciseGenerator generator, int changes) throws IOException {
        String exported = save(exercise);
        for (int i = 0; i < changes; i++) {
            Change change = generator.change(exported);
            String command = exercise + " --set " + change;
            Optional<String> expected = digest(spelledOut(exercise, exported, change));

            assertEquals(expected, digest("saved --set " + change), "saved: " + command);
            Optional<String> together = digest(command);
            if (together.isPresent()
                    && exercise.contains("--ids")
                    && change.path().contains(".params.ids[")) {
                // In one command, --ids sets this value too, and wins as it always has.
                assertEquals(digest(exercise), together, command);
            } else if (together.isPresent()) {
                boolean precedesKeys =
                        exercise.matches(".*--key \\d+,.*") && change.path().startsWith("workload");
                assertEquals(precedesKeys ? digest(inEditedFile(exercise, change)) : expected, together, command);
            }
        }
    }

    /// Times of day stay the same with another latency, and added clocks inherit from the lab's last clock.
    private static String spelledOut(String exercise, String exported, Change change) {
        if (exercise.matches(".*--clock \\S*:.*") && change.path().equals("network.latency")) {
            return exercise.replaceFirst(" --latency \\S+", "") + " --latency " + change.other();
        }
        String inherited = Pattern.compile("\n  (clock\\d):")
                .matcher(exported)
                .results()
                .filter(_ -> change.path().matches("nodes\\.(sols|laptop)\\.(?!clock\\.offset).*"))
                .map(clock -> " --set " + change.toString().replaceFirst("sols|laptop", clock.group(1)))
                .collect(Collectors.joining());
        return "exported.yaml --set " + change + inherited;
    }

    /// In one command, an index counts in the lab's own workload, and the list of keys repeats the edited request.
    private String inEditedFile(String exercise, Change change) throws IOException {
        String[] labAndInputs = exercise.split(" ", 2);
        Tree.Mapping lab = YamlText.mapping(dsim.run("export " + labAndInputs[0] + " --format scenario")
                        .out())
                .orElseThrow();
        Diagnostics errors = new Diagnostics();
        TreePath.parse(change.path(), lab.place())
                .orElseThrow()
                .put(lab, Optional.of(ScenarioDraft.value(change.other())), errors);
        if (!errors.isClean()) {
            return "exported.yaml --set " + change; // only the list creates this request
        }
        Path file = Files.writeString(Files.createTempFile(dsim.directory(), "edited", ".yaml"), ResolvedText.of(lab));
        return file.getFileName() + " " + labAndInputs[1];
    }

    @Tag("proof")
    @SeededTest(seeds = 8)
    void aSweepPrintsTheCommandsOfItsRuns(Seed seed) throws IOException {
        ExerciseGenerator generator = new ExerciseGenerator(seed);
        String exercise = generator.withLists();
        Change change = generator.change(save(exercise));
        String varied = " --vary " + change.path() + "=" + change.present() + "," + change.other();
        String[] labAndInputs = exercise.split(" ", 2);
        dsim.json("run " + labAndInputs[0] + " --out plain");

        for (String source : List.of(exercise, "saved", "saved " + labAndInputs[1], "plain " + labAndInputs[1])) {
            String sweep = "sweep " + source + varied + FAILING + " --seeds 1..1 --json";
            Shell.Said said = dsim.run(sweep);
            if (said.exitCode() != ExitCode.USAGE) {
                assertCommandsRepeatRuns(JsonMapper.shared().readTree(said.out()), exercise + ": " + sweep);
            }
        }
    }

    private void assertCommandsRepeatRuns(JsonNode sweep, String name) {
        assertEquals(2, sweep.required("failures").size(), name);
        for (int i = 0; i < 2; i++) {
            String command = sweep.at("/failures/" + i + "/replay").asString();
            String[] words = WORD.matcher(command + " --json")
                    .results()
                    .skip(1)
                    .map(word -> word.group().replaceAll("'([^']*)'|\\\\(.)", "$1$2"))
                    .toArray(String[]::new);

            assertEquals(
                    sweep.at("/results/" + i + "/digest").asString(),
                    digestIn(Shell.in(dsim.directory()).run(words)),
                    name + "\n" + command);
        }
    }

    @Test
    @Tag("proof")
    void aSweepOfSavedIdentifiersPrintsTheCommandsOfItsStarters() throws IOException {
        save("bully-coordinator-collapses --ids 9,7,5,3,1");

        assertCommandsRepeatRuns(dsim.json("sweep saved --starter 1,3 --seeds 1..1" + FAILING), "starters");
    }

    @ParameterizedTest
    @SampleOf(csv = @CsvSource({"9@1s+5s", "9@500ms", "3@500ms", "5@3s+1s"}))
    @Tag("proof")
    void aSweepWithIdentifiersAndACrashPrintsTheCommandsOfItsRuns(String crash) throws IOException {
        String lab = "bully-coordinator-collapses";
        String options = " --ids 3,9,5,7 --crash " + crash;
        save(lab + options);
        dsim.json("run " + lab + " --out plain");

        for (String source : List.of(lab + options, "saved", "plain" + options)) {
            String sweep = "sweep " + source + " --loss 0%,30% --seeds 1..1" + FAILING;

            assertCommandsRepeatRuns(dsim.json(sweep), sweep);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring --ids 7,12,3,20,9                       | nodes.p20=
        bully-coordinator-collapses --ids 2,8,4,6,11 | nodes.p6=
        ring --ids 5,9,3                             | nodes.p9.start=500ms
        """)
    @Tag("proof")
    void aValueReachesANodeThatOnlyAListCreates(String exercise, String set) throws IOException {
        save(exercise);
        String expected = dsim.digest("run exported.yaml --set " + set);

        assertNotEquals(dsim.digest("run saved"), expected);
        assertEquals(expected, dsim.digest("run saved --set " + set));
        assertEquals(expected, dsim.digest("run " + exercise + " --set " + set));
    }

    @Test
    void movingTheCoordinatorsCrashKeepsTheSurvivingStarter() throws IOException {
        String exercise = "bully-coordinator-collapses --crash p5@500ms";
        String set = " --set faults[0].at=1200ms";
        save(exercise);

        JsonNode run = dsim.json("run saved" + set);

        assertEquals("pass", run.required("verdict").asString());
        assertEquals(List.of("p1"), run.required("elections").findValuesAsString("node"));
        assertEquals(
                dsim.digest("run exported.yaml" + set), run.required("digest").asString());
        assertEquals(
                dsim.digest("run " + exercise + set), run.required("digest").asString());
    }

    /// Of the four processes, 9 has crashed. With d processes above the starter, an election costs d² + n − 1 messages.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        workload[0].node=p7                                                | 4
        workload[0].node=p5                                                | 7
        workload.0.node=p7                                                 | 4
        workload[0].node=p7 --set workload[0].node=p3                      | 12
        workload[0]={"at":"2s","do":"elect","node":"p7"}                   | 4
        workload=[{"at":"2s","do":"elect","node":"p1","else":"p7"}]        | 4
        workload[1]={"at":"2s","do":"elect","node":"p5"} --set workload[1].node=p7 --set workload[0]= | 4
        """)
    @Tag("proof")
    void theTypedNodeStarts(String set, int messages) throws IOException {
        String exercise = "bully-coordinator-collapses --ids 3,9,5,7";
        save(exercise);

        for (String source : List.of("saved", exercise)) {
            JsonNode run = dsim.json("run " + source + " --set " + set);

            assertEquals(messages, run.at("/metrics/election.messages/value").asInt(), source);
        }
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        berkeley --clock 3:00,3:25,2:50      | nodes.fourth={"run":"berkeley-slave"}
        berkeley --clock +1s,+2s,+3s,+4s,+5s | nodes.sixth={"run":"berkeley-slave"}
        chord --ids 32,45,80 --key 7,33      | workload[1].key=9
        chord --ids 32,45,80 --key 7,33      | workload[2]=
        chord --ids 32,45,80                 | nodes.n.params.ids[0]=4
        ring --ids 5,9,3                     | workload[1]={"at":"5s","do":"elect","node":"p3"}
        """)
    void changesASavedRunAsItsExport(String exercise, String set) throws IOException {
        save(exercise);

        String changed = dsim.digest("run saved --set " + set);

        assertEquals(dsim.digest("run exported.yaml --set " + set), changed);
        assertNotEquals(dsim.digest("run saved"), changed);
        assertEquals(ExitCode.DIVERGED, dsim.run("diff saved --change " + set).exitCode());
    }

    @ParameterizedTest
    @CsvSource({"--crash p10@500ms", "--order smallest --crash p1@500ms", "'--ids 3,9,5,7 --crash 9@500ms'"})
    void anIndexFindsTheCrashThatHasReplacedTheLabsCrash(String options) throws IOException {
        save("bully-coordinator-collapses " + options);

        JsonNode run = dsim.json("run saved --set faults[0].at=700ms");

        assertEquals(List.of("700000000"), run.required("faults").findValuesAsString("firedAt"));
        assertEquals(
                dsim.digest("run exported.yaml --set faults[0].at=700ms"),
                run.required("digest").asString());
    }

    @Test
    void listedProcessesInheritFromTheirGroup() throws IOException {
        save("ring --ids 5,9,3");

        assertEquals(
                dsim.digest(
                        "run " + inEditedFile("ring --ids 5,9,3", new Change("nodes.p.run", "ring", "chang-roberts"))),
                dsim.digest("run saved --set nodes.p.run=chang-roberts"));
        assertEquals(dsim.digest("run saved"), dsim.digest("run ring --ids 5,9,3 --set nodes.p.run=ring"));
    }

    /// These commands have always run, so they get a warning instead of a refusal.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring --ids 5,9,3           | nodes.p.identity=[5,9,3]
        berkeley --clock 3:00,3:25 | nodes.sols.clock.drift=9ppm
        chord --ids 32,45,80       | nodes.n.params.ids[0]=4
        ring --starter 3           | workload[0].node.last=p
        """)
    void aValueThatAnInputReplacesGetsAWarning(String exercise, String value) {
        Commands commands = new Commands(root);

        Shell.Said said = commands.run("run " + exercise + " --set " + value + " --json");

        assertEquals(commands.digest("run " + exercise), digestIn(said));
        assertTrue(said.err().contains(value), said.err());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring --ids 5,9,3           | nodes.p.params.ordr=smallest  | --set nodes.p.params.ordr=smallest
        ring --ids 5,9,3           | workload[0].nodx=2            | --set workload[0].nodx=2
        berkeley --clock 3:00,3:25 | nodes.kmc.clock.drift=fast    | --set nodes.kmc.clock.drift=fast
        chord --ids 3,9 --key 4,7  | workload[0].at=soon           | --set workload[0].at=soon
        ring --order smalest       | nodes.p.params.late-after=2s  | --order smalest
        """)
    void aMistakeIsBlamedOnTheOptionThatContainsIt(String exercise, String value, String blamed) {
        new Commands(root).run("run " + exercise + " --set " + value).assertSays(ExitCode.USAGE, blamed + ":");
    }

    @Test
    void aNewListReplacesASavedValue() {
        Commands commands = new Commands(root);
        commands.json("run berkeley --set nodes.fourth={\"run\":\"berkeley-slave\"} --out saved");

        assertEquals(
                3,
                commands.json("run saved --clock 3:00,3:25,2:50")
                        .required("round")
                        .size());
    }

    @Test
    void aRequestWithoutAnyListedNodeGetsAWarning() {
        Commands commands = new Commands(root);
        String command =
                "run ring --ids 5,9,3 --set workload=[{\"at\":\"2s\",\"do\":\"elect\",\"node\":\"p1\",\"else\":\"%s\"}]";

        commands.run(command.replace("%s", "p2")).assertSays(ExitCode.OK, "--ids 5,9,3 lacks");
        assertFalse(commands.run(command.replace("%s", "p3")).err().contains("lacks"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring --ids 5,9,3                 | run saved --nodes 5
        ring --ids 5,9,3                 | sweep saved --nodes 4,5
        chord --ids 32,45,80 --until 1s  | run saved --nodes 5
        """)
    void anotherSizeIsRefusedUnderTheSavedIdentifiers(String exercise, String command) throws IOException {
        save(exercise);

        dsim.run(command).assertSays(ExitCode.USAGE, "--ids");
    }
}
