package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.model.Group;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A change alters only what the user has asked for, and is compared fairly. The oracles are event logs and separate
/// runs.
class FairChangeLawsTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long SECOND = 1_000_000_000L;

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    private Group largestGroup(String lab) {
        Request request = Resolver.forReading(Shell.in(directory).console()).scenario(lab);
        return Collections.max(request.read().orThrow().groups().reverse(), Comparator.comparingInt(Group::size));
    }

    // ---- an added fault leaves the past unchanged

    private List<String> eventsBefore(long seconds, String run) {
        Shell.Said said = dsim().run("run " + run + " --log json");
        assertFalse(said.out().isEmpty(), run + ": " + said.err());
        return said.out()
                .lines()
                .takeWhile(line -> JSON.readTree(line).required("at").asLong() < seconds * SECOND)
                .toList();
    }

    private void assertSamePast(String run, String fault, long seconds) {
        assertTrue(eventsBefore(seconds, run).equals(eventsBefore(seconds, run + " " + fault)), run + " " + fault);
    }

    @ParameterizedTest
    @SampleOf(
            values =
                    @ValueSource(
                            strings = {
                                "nodes: {p: {run: bully, count: 3}}, chaos: {}",
                                "nodes: {p: {run: bully, count: 3}}, chaos: {storm: true, kinds: [crash, loss]}",
                                "nodes: {p: {run: bully, count: 3}}, chaos: {storm: true, edition: 1}",
                                "nodes: {p: {run: bully, count: 3}, late: {run: bully, start: 7s}}, chaos: {storm: true}",
                                "nodes: {p: {run: raft, count: 3}}, chaos: {storm: true}",
                                "nodes: {p: {run: bully, count: 3}}, chaos: {}, faults: [{at: 1s, crash: p3}, {at: 9s, restart: last-crashed}]"
                            }))
    @Tag("proof")
    void anAddedFaultLeavesThePastUnchanged(String system) throws IOException {
        Files.writeString(directory.resolve("own.yaml"), "{stop: {at: 12s}, " + system + "}");
        Random random = new Random(system.hashCode());

        for (int seed = 1; seed <= 6; seed++) {
            int at = 3 + random.nextInt(9);
            String fault = (seed % 3 == 0 ? "--partition" : "--crash") + " p1@" + at + "s"
                    + (random.nextBoolean() ? "+1s" : "");
            assertSamePast("own.yaml --seed " + seed, fault, at);
        }
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("dsim.scenarios.testkit.LabScenarios#all")
    void anAddedFaultLeavesThePastOfEveryLabUnchanged(String lab) {
        String node = largestGroup(lab).addresses().getFirst().host();

        for (String chaos : List.of("", " --set chaos.storm=true")) {
            assertSamePast(lab + chaos + " --until 10s", "--partition " + node + "@9s+1s", 9);
        }
    }

    // ---- the unchanged side is not cut

    /// The unchanged side is the saved run, or else the saved scenario up to a later end.
    private void assertNotCut(String hard, String easier) {
        String folder = "saved" + Integer.toHexString(hard.hashCode());
        JsonNode saved = dsim().json("run " + hard + " --out " + folder);

        JsonNode changed = dsim().json("run " + folder + " " + easier);

        long end = changed.required("virtualNanos").asLong();
        JsonNode unchanged = end <= saved.required("virtualNanos").asLong()
                ? saved
                : dsim().json("run " + hard + " --until " + end + "ns");
        assertTrue(changed.has("comparison") || changed.get("digest").equals(saved.get("digest")), hard);
        for (JsonNode row : Iterables.limit(changed.path("comparison"), 1)) {
            assertEquals(unchanged.get("verdict"), row.get("saved"), hard);
        }
        for (JsonNode row : Iterables.skip(changed.path("comparison"), 1)) {
            JsonNode metric = unchanged.requiredAt(
                    "/metrics/" + row.get("name").asString().replace(".quoted", "/quoted"));
            assertEquals(metric.isObject() ? metric.get("value") : metric, row.get("saved"), hard + ": " + row);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "cristian-lab --latency 500ms, --latency 10ms",
        "cristian-lab --loss 30%, --loss 0%",
        "cristian-lab --latency 500ms, --latency 10ms --set stop.done-between=10s..1h",
        "gcd-birthday-election --nodes 14, --nodes 3",
        "bully-leader-crash, --set stop.max-events=100"
    })
    @Tag("proof")
    void theUnchangedSideLastsAsLongAsTheSavedRun(String hard, String easier) {
        assertNotCut(hard, easier);
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("dsim.scenarios.testkit.LabScenarios#all")
    void noEasierLabCutsTheSavedRun(String lab) {
        Group group = largestGroup(lab);
        String nodes = " --nodes " + group.name() + "=";

        assertNotCut(
                lab + " --latency 600ms --loss 2%" + nodes + (group.size() + 4),
                "--latency 10ms --loss 0%" + nodes + group.size());
    }

    // ---- the listed changes give the same run

    private void assertListedChangesRepeat(String scenario, JsonNode run) {
        List<String> words = Lists.newArrayList("run", scenario, "--json");
        run.required("overrides").forEachEntry((path, value) -> {
            String text = value.asString().equals(Changes.REMOVED) ? "" : value.asString();
            words.addAll(List.of("--set", path + "=" + text));
        });

        Shell.Said again = Shell.in(directory).run(words.toArray(String[]::new));

        assertEquals(run.get("digest"), JSON.readTree(again.out()).get("digest"), words + again.err());
    }

    @ParameterizedTest
    @CsvSource({
        "gcd-birthday-election, --crash leader@12s, --set faults=[] --crash leader@20s",
        "bully-leader-crash, --crash p1@30s --crash p2@31s, --set faults[2]= --set faults[2]=",
        "bully-leader-crash, --crash p1@30s --set faults.0.at=6s, --set faults.2= --crash p2@9s+1s",
        "bully-leader-crash, --set stop.at=50s --set stop.at-least=60s, --until 70s",
        "bully-leader-crash, --set nodes.p3.start=1s --set nodes.p.start=2s, --set nodes.p3.start=3s",
        "cristian-bug-late-answer, --crash c1@20s, --set stop.at=40s",
        "cristian-bug-late-answer, --loss 1%, --until 50s"
    })
    @Tag("proof")
    void theListedChangesGiveTheSameRun(String scenario, String first, String second) {
        dsim().json("run " + scenario + " " + first + " --out saved");

        assertListedChangesRepeat(scenario, dsim().json("run saved " + second));
    }

    @Tag("proof")
    @Test
    void theListedChangesOfAnyChainOfSavedRunsGiveTheSameRun() {
        List<String> changes = List.of(
                "--loss #%",
                "--latency #ms",
                "--set network=wan",
                "--nodes #",
                "--set faults=[]",
                "--crash p1@#s+1s",
                "--partition p2@#s",
                "--set chaos.faults=#",
                "--set chaos=",
                "--set nodes.p.params={}",
                "--probe-every #s");
        Random random = new Random(1);

        for (int chain = 0; chain < 3; chain++) {
            String source = "bully-leader-crash";
            for (int step = 0; step < 8; step++) {
                String change = changes.get(random.nextInt(changes.size()))
                        .replace("#", Integer.toString(3 + random.nextInt(5)));
                String saved = "saved-" + chain + "-" + step;
                assertListedChangesRepeat(
                        "bully-leader-crash", dsim().json("run " + source + " " + change + " --out " + saved));
                source = saved;
            }
        }
    }

    // ---- an offered command does what was asked

    /// Splits a command into words, as a shell does.
    private JsonNode pasted(String command) {
        String[] words = Pattern.compile("'([^']*)'|\\S+")
                .matcher(command + " --json")
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toArray(String[]::new);
        Shell.Said said = Shell.in(directory).run(words);
        assertNotEquals(ExitCode.USAGE, said.exitCode(), command + ": " + said.err());
        return JSON.readTree(said.out());
    }

    @Test
    void aParameterOfSeveralAlgorithmsChangesAllTheirGroups() {
        dsim().digest("run cristian-lab --out saved");
        String saved = dsim().digest("run saved --until 20s"); // NTP makes the lab last that long
        String changed = dsim().digest("run cristian-lab --set nodes.server.params.dialect=ntp"
                + " --set nodes.phone.params.dialect=ntp --set nodes.laptop.params.dialect=ntp");

        JsonNode diff = dsim().json("diff saved --dialect ntp");

        assertEquals(changed, dsim().digest("run saved --dialect ntp"));
        assertTrue(diff.required("a").asString().endsWith(saved));
        assertTrue(diff.required("b").asString().endsWith(changed));
    }

    @Test
    void aSweepOffersTheRunThatHasFailed() {
        JsonNode sweep = dsim().json(
                        "sweep bully-leader-crash --crash p3@30s+1s --loss 40% --seeds 1..1 --vary faults[1].at=40s");
        String offer = sweep.requiredAt("/failures/0/replay").asString();

        assertEquals(
                sweep.requiredAt("/results/0/digest"),
                pasted(offer.substring("dsim ".length())).get("digest"));
    }

    @ParameterizedTest
    @CsvSource({
        "bully-leader-crash, --drop 30%, --loss 30%",
        "bully-leader-crash, --peers 4, --nodes 4",
        "bully-leader-crash, --kill p3@5s+10s, --crash p3@5s+10s",
        "bully-leader-crash, --crash p3@30, --crash p3@30s",
        "bully-leader-crash, --duplicate 30%, --set network.duplicate=30%",
        "bully-leader-crash, --join p3@2s, --set nodes.p3.start=2s"
    })
    @Tag("proof")
    void anOfferedCommandDoesWhatWasAsked(String scenario, String typed, String meant) {
        String saved = dsim().digest("run " + scenario + " --out saved");
        JsonNode changed = dsim().json("run " + scenario + " " + meant);
        boolean isLengthened = meant.startsWith("--crash");
        String unchanged =
                isLengthened ? dsim().digest("run saved --until " + changed.get("virtualNanos") + "ns") : saved;

        JsonNode run = pasted(Iterables.getOnlyElement(dsim().offers("run saved " + typed)));
        JsonNode diff = pasted(Iterables.getOnlyElement(dsim().offers("diff saved " + typed)));

        assertEquals(changed.get("digest"), run.get("digest"));
        assertTrue(diff.required("a").asString().endsWith(unchanged));
        assertTrue(diff.required("b").asString().endsWith(changed.get("digest").asString()));
    }
}
