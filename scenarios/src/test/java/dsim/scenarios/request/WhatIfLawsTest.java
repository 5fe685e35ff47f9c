package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import dsim.random.Seed;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.measure.compare.Span;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// The laws of changing a saved run. The oracle is always a whole command that needs no saved run.
class WhatIfLawsTest {

    private static final String VOTE = """
        stop: {at: 40s}
        network: {latency: 5ms..20ms}
        nodes: {p: {run: bully, count: 6}}
        faults: [{at: 5s, crash: leader}]
        expect: [{finally: leader-agreed}]
        """;

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    private Scenario scenario(String name) {
        return Resolver.forReading(Shell.in(directory).console())
                .scenario(name)
                .read()
                .orThrow();
    }

    private static void assertSameRun(JsonNode expected, JsonNode actual, String change) {
        for (String field : List.of("digest", "verdict", "checks", "virtualNanos", "overrides")) {
            assertEquals(expected.get(field), actual.get(field), change + ": " + field);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'', --set nodes.p.run=ring",
        "--crash p1@30s+2s, --partition p2@20s+1s",
        "--crash p1@30s+2s, --set stop.at=35s",
        "--crash p1@30s+2s --until 50s, --crash p2@45s",
        "--set stop.at=60s, --crash p2@45s",
        "--set chaos={} --crash p1@30s+2s, --crash p2@45s",
        "--set chaos={} --crash p1@30s+2s, --set stop.at=35s",
        "--set chaos.storm=true, --crash p1@30s+2s",
        "--until 100s, --set faults[0].at=60s",
        "--nodes 4 --loss 5%, --latency 100ms",
        "--set network={}, --set network.preset=wan",
    })
    @Tag("proof")
    void twoStepsEqualOneStepWhateverBecomesOfTheFile(String first, String second) throws IOException {
        Path file = Files.writeString(directory.resolve("vote.yaml"), VOTE);
        JsonNode whole = dsim().json("run vote.yaml " + first + " " + second);
        dsim().run("run vote.yaml " + first + " --out saved");

        assertSameRun(whole, dsim().json("run saved " + second), "beside the file");
        Files.writeString(file, VOTE.replace("40s", "50s"));
        assertSameRun(whole, dsim().json("run saved " + second), "edited");
        Files.delete(file);
        assertSameRun(whole, new Commands(directory.resolve("saved")).json("run . " + second), "elsewhere");
    }

    /// Each lab becomes a user's file. All five options are split into two steps, in an order that is drawn for the
    /// lab.
    @Tag("proof")
    @ParameterizedTest
    @SampleOf(method = @MethodSource("dsim.scenarios.testkit.LabScenarios#all"))
    void twoStepsEqualOneStepInEveryLab(String lab) throws IOException {
        Group group = Collections.max(scenario(lab).groups().reverse(), Comparator.comparingInt(Group::size));
        String node = group.count().isPresent() ? group.addresses().getFirst().host() : group.name();
        List<String> options = Lists.newArrayList(
                "--nodes " + group.name() + "=" + Math.min(group.size() + 1, 9),
                "--loss 1%",
                "--latency 20ms",
                "--crash " + node + "@25s+3s",
                "--partition " + node + "@20s+2s");
        Collections.shuffle(options, new Random(lab.hashCode()));
        dsim().run("export " + lab + " --format scenario --out own.yaml");
        JsonNode whole = dsim().json("run own.yaml " + String.join(" ", options));
        dsim().json("run own.yaml --out saved " + String.join(" ", options.subList(0, 3)));
        Files.delete(directory.resolve("own.yaml"));

        assertSameRun(whole, dsim().json("run saved " + String.join(" ", options.subList(3, 5))), options.toString());
    }

    /// An election in a ring costs the same messages on any network, so the slower election must not be cut off.
    @Test
    void aRunThatFinishesSoonerIsComparedWithTheWholeSavedRun() {
        dsim().run("run ring-process-five-starts --latency 100ms --out saved");

        JsonNode messages = dsim().json("run saved --latency 1ms").at("/comparison/1");

        assertEquals(messages.required("now"), messages.get("saved"));
    }

    @Test
    void anEndOfTheUserStaysAfterAFurtherFault() {
        dsim().run("run gcd-birthday-election --crash student1@28s --out first");
        dsim().run("run first --set stop.at=50s --out saved");

        assertSameRun(
                dsim().json("run gcd-birthday-election --crash student1@28s --set stop.at=50s --crash student2@40s"),
                dsim().json("run saved --crash student2@40s"),
                "within the run");
        dsim().run("run saved --partition student5@60s").assertSays(ExitCode.USAGE);
    }

    /// On this network, the lab postpones its own crash by ten round trips of two further seconds.
    @ParameterizedTest
    @CsvSource({
        "faults[0].at=30s, 30",
        "faults.0.at=30s, 30",
        "faults[0].round-trips=1 faults[0].at=30s, 32",
        "seed=2, 105"
    })
    void aTimeOfTheUserIsNotPostponed(String settings, long seconds) {
        Request request = Resolver.forReading(Shell.in(directory).console())
                .scenario("gossip-lab")
                .with(Stream.of((settings + " network.latency=2s").split(" ", -1))
                        .map(Edit::set)
                        .toList());

        assertEquals(
                Duration.ofSeconds(seconds),
                request.read().orThrow().faults().entries().getFirst().at());
    }

    /// Under loss, false alarms make the count grow with time. An outage of a microsecond between two messages changes
    /// nothing.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "bully-leader-crash",
                "election-under-loss",
                "ring-leader-crash --loss 2%",
                "bully-leader-crash --set chaos.kinds=[crash]"
            })
    @Tag("proof")
    void aHarmlessFaultChangesNoComparedCount(String scenario) {
        dsim().run("run " + scenario + " --set measure=[election.messages] --out saved");

        JsonNode changed = dsim().json("run saved --partition p1@29.7777s+1us");

        assertEquals("election.messages", changed.at("/comparison/1/name").asString());
        assertEquals(changed.at("/comparison/1/saved"), changed.at("/comparison/1/now"));
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("dsim.scenarios.testkit.LabScenarios#all")
    void aHarmlessFaultChangesNoComparedNumberOfAnyLab(String lab) {
        String node = scenario(lab).groups().getLast().addresses().getFirst().host();
        dsim().run("run " + lab + " --out saved");

        JsonNode rows =
                dsim().json("run saved --partition " + node + "@29.7777s+1us").required("comparison");

        assertTrue(rows.size() > 1);
        rows.valueStream().skip(1).forEach(row -> assertEquals(row.get("saved"), row.get("now"), row.toString()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--crash p2@20s",
                "--partition p2@20s+5s",
                "--nodes 4 --until 20s",
                "--loss 9% --set stop.at=100s",
                "--latency 1s"
            })
    @Tag("proof")
    void bothComparedRunsHaveTheSameEnd(String change) {
        dsim().run("run election-under-loss --set measure=[election.messages] --out saved");

        JsonNode changed = dsim().json("run saved " + change);

        JsonNode unchanged = dsim().json("run election-under-loss --until " + changed.get("virtualNanos") + "ns");
        assertEquals(unchanged.at("/metrics/election.messages/value"), changed.at("/comparison/1/saved"));
        assertNotEquals(changed.at("/comparison/1/now"), changed.at("/comparison/1/saved"));
    }

    /// A run of this size keeps checkpoints for only some of its events.
    @Test
    void aLargeRunPartsAtItsAddedFault() {
        dsim().run("run bully-leader-crash --nodes 40 --out saved");

        JsonNode changed = dsim().json("run saved --crash p1@44s");

        assertEquals(44_000_000_000L, changed.required("partsAtNanos").asLong());
    }

    @ParameterizedTest
    @CsvSource({
        "--crash p1@9s, ''",
        "--seed 5, ''",
        "--loss 5% --set stop.max-events=90000, --loss --set",
        "--loss 5% --set stop.at=50s, ''",
        "--set network.loss=5% --set network.latency=9ms, --set --set",
        "--seed 7 --crash p1@9s, ''",
        "--seed 5 --crash p1@9s, --crash --seed",
        "--latency 9ms --answer-within 1s, --answer-within --latency"
    })
    @Tag("proof")
    void anAnswerNamesTheOptionsWhoseEffectsItCannotSeparate(String change, String named) {
        dsim().run("run bully-leader-crash --seed 7 --out saved");

        String answer = dsim().json("run saved " + change).required("answer").toString();

        assertEquals(
                named,
                Pattern.compile("--[a-z-]+")
                        .matcher(answer)
                        .results()
                        .map(MatchResult::group)
                        .sorted()
                        .collect(Collectors.joining(" ")));
    }

    @Test
    void aLowerLimitOfEventsDoesNotFailTheUnchangedRun() {
        dsim().run("run bully-leader-crash --out saved");

        JsonNode changed = dsim().json("run saved --set stop.max-events=100");

        JsonNode unchanged = dsim().json("run bully-leader-crash");
        assertEquals(unchanged.get("verdict"), changed.at("/comparison/0/saved"));
        assertNotEquals(unchanged.get("verdict"), changed.get("verdict"));
    }

    /// The playground takes its unchanged run from this method.
    @ParameterizedTest
    @CsvSource({
        "election-under-loss, 20, ''",
        "election-under-loss, 100, --until 100s",
        "gcd-birthday-election, 100, --until 100s"
    })
    void theRunBesideAChangedRunIsProlongedButNeverCut(String name, long seconds, String end) {
        RunResult changed =
                ScenarioRun.evaluate(scenario(name).withSeed(Seed.of(7)).until(Duration.ofSeconds(seconds)));

        RunResult unchanged = Span.runBeside(changed, scenario(name), _ -> {});

        assertEquals(dsim().digest("run " + name + " " + end), unchanged.digest());
    }
}
