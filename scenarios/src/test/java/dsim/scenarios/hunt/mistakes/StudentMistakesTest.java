package dsim.scenarios.hunt.mistakes;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.algorithm.Algorithm;
import dsim.algorithm.Tolerance;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Laws about plain bugs in small protocols. The oracle is the right version of each protocol. `-Dhunts=20` tries more
/// seeds.
class StudentMistakesTest {

    private static final int HUNTS = Integer.getInteger("hunts", 2);
    private static final Path SOURCES = Path.of("src/test/java/dsim/scenarios/hunt/mistakes");
    private static final Path RESOURCES = Path.of("src/test/resources/dsim/scenarios/hunt/mistakes");
    private static final AlgorithmRegistry PROTOCOLS = AlgorithmRegistry.of(
            ImmutableList.of(Mutex.algorithm(), TokenRing.algorithm(), EchoWave.algorithm(), StopAndWait.algorithm()));

    record Mistake(String protocol, String bug) {}

    record NoSettings() {}

    @TempDir
    private Path directory;

    static Stream<Mistake> mistakes() {
        return Stream.of(
                new Mistake("mutex", "throws"),
                new Mistake("mutex", "no-tie-break"),
                new Mistake("mutex", "counts-twice"),
                new Mistake("token-ring", "throws"),
                new Mistake("token-ring", "forgets-timer"),
                new Mistake("token-ring", "takes-copy"),
                new Mistake("echo-wave", "silent-leaf"),
                new Mistake("echo-wave", "counts-twice"),
                new Mistake("echo-wave", "endless"),
                new Mistake("stop-and-wait", "throws"),
                new Mistake("stop-and-wait", "forgets-timer"),
                new Mistake("stop-and-wait", "loses-state"));
    }

    @BeforeEach
    void copyProgram() throws IOException {
        Files.copy(RESOURCES.resolve("stop_and_wait.py"), directory.resolve("stop_and_wait.py"));
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("mistakes")
    void theSavedScenarioFailsOnlyWithTheBug(Mistake mistake) throws IOException {
        plant(mistake);

        assertAll(IntStream.range(0, HUNTS).mapToObj(hunt -> () -> assertSavesOnly(mistake.bug(), failingSeed(hunt))));
    }

    /// The lock fails before its first holder has left it. The wave has a fault that hits only a message of the endless
    /// exchange.
    @ParameterizedTest
    @CsvSource({"mutex, counts-twice, 1009", "echo-wave, endless, 46"})
    @Tag("proof")
    void theSavedScenarioIsNotVacuousWithoutTheBug(String protocol, String bug, int seed) throws IOException {
        plant(new Mistake(protocol, bug));

        assertSavesOnly(bug, seed);
    }

    /// Random loss ends most exchanges of the wave. Without it, only the limit of events ends them.
    @Test
    void theSavedScenarioOfAnExchangeThatNeverEndsFailsOnlyWithTheBug() throws IOException {
        plant(new Mistake("echo-wave", "endless"));
        Path lab = directory.resolve("lab.yaml");
        Files.writeString(lab, Files.readString(lab).replace("loss: 10%", "duplicate: 10%"));

        for (int hunt = 0; hunt < HUNTS; hunt++) {
            assertSavesOnly("endless", failingSeed(hunt));
        }
    }

    private void assertSavesOnly(String bug, int seed) throws IOException {
        json("hunt lab.yaml --no-variations --seeds " + seed + ".." + seed);
        String saved = "hunt-lab-" + seed + ".yaml";
        String text = Files.readString(directory.resolve(saved));
        Files.writeString(directory.resolve("mended.yaml"), text.replace(bug, "none"));

        assertEquals("fail", json("run " + saved).get("verdict").asString(), text);
        JsonNode mended = json("run mended.yaml");
        assertEquals("pass", mended.get("verdict").asString(), text + mended.get("answer"));
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(strings = {"throws", "forgets-timer", "loses-state"})
    void theSavedScenarioOfAProgramFailsOnlyWithTheBug(String bug) throws IOException {
        theSavedScenarioFailsOnlyWithTheBug(new Mistake("python", bug));
    }

    @ParameterizedTest
    @CsvSource({
        "mutex, Mutex.java, IndexOutOfBoundsException",
        "token-ring, TokenRing.java, IndexOutOfBoundsException",
        "stop-and-wait, StopAndWait.java, NullPointerException"
    })
    @Tag("proof")
    void anExceptionComesFirstWithItsLine(String protocol, String source, String type) throws IOException {
        plant(new Mistake(protocol, "throws"));

        for (int hunt = 0; hunt < HUNTS; hunt++) {
            int seed = failingSeed(hunt);
            assertComesFirst(seed, type, throwingLine(SOURCES.resolve(source)));

            JsonNode run = json("run lab.yaml --seed " + seed);
            assertEquals("no-actor-throws", run.at("/causes/check").asString());
            assertTrue(run.at("/checks/0/vacuous").asBoolean());
            assertFalse(run.get("answer").toString().contains("all-finished"));
        }
    }

    @Tag("proof")
    @Test
    void theExceptionOfAProgramComesFirstWithItsLine() throws IOException {
        plant(new Mistake("python", "throws"));

        for (int hunt = 0; hunt < HUNTS; hunt++) {
            assertComesFirst(failingSeed(hunt), "KeyError", throwingLine(RESOURCES.resolve("stop_and_wait.py")));
        }
    }

    @Test
    void aDeadlineThatWasMissedBeforeTheExceptionStillFails() throws IOException {
        plant(new Mistake("token-ring", "throws"));

        JsonNode run = json("run lab.yaml --set chaos= --set expect=[{'eventually':'all-finished','within':'1ms'}]");

        assertFalse(run.at("/checks/0/holds").asBoolean());
        assertEquals("no-actor-throws", run.at("/causes/check").asString());
    }

    private void assertComesFirst(int seed, String type, String line) throws IOException {
        JsonNode run = json("run lab.yaml --html run.html --seed " + seed);
        JsonNode hunt = json("hunt lab.yaml --no-shrink --no-variations --seeds " + seed + ".." + seed);
        JsonNode sweep = json("sweep lab.yaml --seeds " + seed + ".." + seed);
        String page = Files.readString(directory.resolve("run.html"));

        for (String text : List.of(
                run.at("/answer/0").asString(),
                hunt.at("/answer/0").asString(),
                hunt.at("/failure/observed").asString(),
                sweep.at("/answer/0").asString(),
                sweep.at("/failures/0/says").asString(),
                page.substring(page.indexOf("<body")),
                shell().run("run", "lab.yaml", "--brief", "--seed", "" + seed).out())) {
            String beforeOtherCheck = text.split("finally", 2)[0];
            assertTrue(
                    beforeOtherCheck.contains(type) && beforeOtherCheck.contains(line),
                    "seed " + seed + ": " + beforeOtherCheck);
        }
    }

    /// The line that a comment marks, such as `Mutex.java:12`.
    private static String throwingLine(Path source) throws IOException {
        return source.getFileName() + ":"
                + (1 + Iterables.indexOf(Files.readAllLines(source), line -> line.endsWith(" throws")));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    @Tag("proof")
    void aRoleHasTheCausesOfItsNode(Mistake mistake) throws IOException {
        plant(mistake);

        for (int seed = 1; seed <= HUNTS; seed++) {
            String run = "run lab.yaml --set chaos= --seed " + seed + " --partition n2@1ms+100ms --crash ";
            JsonNode ofRole = json(run + "speaker@190ms");
            String node = ofRole.at("/faults/1/effect").asString().replace("crashed ", "");
            JsonNode ofNode = json(run + node + "@190ms");

            assertEquals(
                    ofNode.path("causes").toString(),
                    ofRole.path("causes").toString().replace("speaker", node),
                    run);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "none, --crash n2@1ms, no node crashes",
        "none, --partition n2@1ms, all nodes can reach each other",
        "throws, --loss 10%, ''",
        "throws, --partition n2@1ms+200ms, ''",
        "forgets-timer, --loss 60%, ''"
    })
    void onlyACauseOutsideTheAssumptionsIsExcused(String bug, String fault, String assumption) throws IOException {
        plant(new Mistake("token-ring", bug));

        JsonNode run = json("run lab.yaml --set chaos= " + fault);

        assertEquals("fail", run.get("verdict").asString());
        assertEquals(assumption, run.get("brokenAssumptions").path(0).asString(""));
        assertEquals(!assumption.isEmpty(), run.get("answer").toString().contains("only if " + assumption));
    }

    /// Stop-and-wait promises to survive duplicates. That a bystander promises nothing is no excuse.
    @Test
    void anExceptionIsNotExcusedByAnotherAlgorithm() throws IOException {
        plant(new Mistake("stop-and-wait", "throws"));
        Algorithm<?, ?, ?> bystander = Algorithm.<NoSettings, StopAndWait.Message, String>named(
                        "bystander", NoSettings.class, StopAndWait.Message.class, (_, _) -> (_, _) -> {})
                .summary("does nothing")
                .tolerates((_, _) -> Tolerance.of())
                .build();
        String command = "run lab.yaml --json --set chaos= --set network.duplicate=50% --set nodes.other.run=bystander";

        Shell.Said said = Shell.in(directory)
                .with(AlgorithmRegistry.of(ImmutableList.of(StopAndWait.algorithm(), bystander)))
                .run(command.split(" ", -1));

        JsonNode run = JsonMapper.shared().readTree(said.out());
        assertEquals("no-actor-throws", run.at("/causes/check").asString(""), said.err());
        assertEquals(1, run.at("/causes/enough").size());
        assertEquals("[]", run.get("brokenAssumptions").toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mutex", "token-ring", "echo-wave", "stop-and-wait"})
    @Tag("proof")
    void theRightVersionIsNeverBlamed(String protocol) throws IOException {
        assertNeverFails(protocol, 30 * HUNTS, "");
    }

    @Tag("proof")
    @Test
    void theRightProgramIsNeverBlamed() throws IOException {
        assertNeverFails("python", 2 * HUNTS, " --faults crash,loss,duplicate");
    }

    private void assertNeverFails(String protocol, int seeds, String kindsOfStorm) throws IOException {
        plant(new Mistake(protocol, "none"));

        for (String faults : List.of("", " --storm" + kindsOfStorm)) {
            JsonNode hunt = json("hunt lab.yaml --seeds 1.." + seeds + faults);
            assertEquals("pass", hunt.get("verdict").asString(), faults + hunt.get("answer"));
        }
    }

    private void plant(Mistake mistake) throws IOException {
        String right = Files.readString(RESOURCES.resolve(mistake.protocol() + ".yaml"));
        Files.writeString(directory.resolve("lab.yaml"), right.replace("none", mistake.bug()));
    }

    /// The first failing seed among the hundred seeds of a hunt.
    private int failingSeed(int hunt) {
        return IntStream.rangeClosed(100 * hunt + 1, 100 * hunt + 100)
                .filter(seed -> json("run lab.yaml --seed " + seed)
                        .get("verdict")
                        .asString()
                        .equals("fail"))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode json(String command) {
        Shell.Said said = shell().run((command + " --json").split(" ", -1));
        assertTrue(said.out().contains("\"verdict\""), command + ": " + said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    private Shell shell() {
        return Shell.in(directory).with(PROTOCOLS);
    }
}
