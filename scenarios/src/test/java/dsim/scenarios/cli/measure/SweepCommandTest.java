package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class SweepCommandTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** With half of all messages lost some runs fail. */
    private static final String SCENARIO = """
        question: Does it settle?
        seed: 9
        stop: {at: 12s}
        network: {latency: 5ms..20ms}
        nodes: {p: {run: bully, count: 4}}
        faults: [{at: 3s, crash: leader}]
        expect: [{eventually: leader-agreed, within: 8s, after: crash}]
        measure: [election.messages]
        sweep: {seeds: 3..6, vary: {network.loss: [0%, 50%]}}
        """;

    private static final ImmutableList<String> GRID = ImmutableList.of(
            "sweep", "own.yaml", "--vary", "network.loss=0%,50%", "--vary", "nodes.p.count=3,5", "--seeds", "1..12");

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void open() throws IOException {
        shell = Shell.in(directory);
        Files.writeString(directory.resolve("own.yaml"), SCENARIO);
    }

    private Shell.Said sweep(String... more) {
        List<String> args = new ArrayList<>(GRID);
        args.addAll(List.of(more));
        return shell.run(args.toArray(String[]::new));
    }

    @Test
    void namesThePointWhoseLastNodesNeverStart() throws IOException {
        Files.writeString(
                directory.resolve("late.yaml"), "{stop: {at: 2500ms}, nodes: {p: {run: bully, start: {every: 1s}}}}");

        Shell.in(directory)
                .run("sweep", "late.yaml", "--vary", "nodes.p.count=3,5", "--seeds", "1", "--brief")
                .assertSays(0, "With 5 nodes, the runs stop before 2 nodes");
    }

    @Test
    void countsTheRunsInWhichACheckHasNoVerdict() {
        String late = "stop.at=3001ms";

        shell.run("sweep", "own.yaml", "--vary", late + ",12s", "--seeds", "1..2")
                .assertSays(5, "In 2 of 4 runs, a check is vacuous", "the run ended before the deadline");
        shell.run("hunt", "own.yaml", "--set", late, "--seeds", "1..2").assertSays(5, "0 passed, 2 vacuous");
        shell.run("run", "own.yaml", "--set", late).assertSays(5, "Run until at least");
    }

    @Test
    void acceptsRangesOfSeeds() throws IOException {
        Files.writeString(
                directory.resolve("students.csv"), "name,su-id\nAda;7,su:1234567\n\"Bob\",\"su:2345678\"\n\n");
        Files.writeString(directory.resolve("none.csv"), "name\nAda\n");

        Shell.Said said = shell.run(
                "sweep", "own.yaml", "--vary", "stop.at=12s", "--seeds-from", "students.csv", "--csv", "runs.csv");

        assertTrue(said.out().contains("seeds su:1234567, ..., su:2345678"), said.out());
        assertTrue(file("runs.csv").contains(",su:2345678,"), file("runs.csv"));
        assertEquals(
                "dsim: 'none.csv', line 2: missing seed, such as su:1234567",
                shell.run("sweep", "own.yaml", "--seeds-from", "none.csv")
                        .complaints()
                        .strip());
    }

    /** The question of a scenario may name a value that is overridden. */
    @Test
    void showsOverriddenValues() {
        ImmutableList<String> common =
                ImmutableList.of("sweep", "own.yaml", "--seeds", "1..2", "--set", "network.loss=2%", "--until", "4s");

        String text = shell.run(common.toArray(String[]::new)).out();
        String json = shell.run(
                        Stream.concat(common.stream(), Stream.of("--json")).toArray(String[]::new))
                .out();

        assertTrue(text.contains("Overrides\n  network.loss  2%\n  stop.at       4s\n"), text);
        assertTrue(json.contains("\"network.loss\": \"2%\""), json);
    }

    private String file(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }

    @Test
    void writesTheSameFilesForAnyNumberOfJobs() throws IOException {
        String out = sweep("--jobs", "1", "--html", "one.html").out();

        for (String jobs : List.of("2", "7")) {
            Shell.Said again = sweep("--jobs", jobs, "--fresh", "--html", "again.html");

            assertEquals(out, again.out(), jobs);
            assertFalse(again.err().contains("from before"), again.err());
            for (String ending : List.of(".html", ".csv", ".json")) {
                assertEquals(file("one" + ending), file("again" + ending), jobs + ending);
            }
        }
    }

    @Test
    @Tag("proof")
    void resumesAfterItWasKilled() throws IOException {
        String undisturbed = sweep("--csv", "runs.csv").out();
        Path journal = directory.resolve("dsim-sweeps/own.jsonl");
        byte[] whole = Files.readAllBytes(journal);

        for (int share = 0; share <= 8; share += 2) {
            byte[] cut = Arrays.copyOf(whole, whole.length * share / 8);
            Files.write(journal, cut);

            Shell.Said said = sweep("--csv", "again.csv");

            assertEquals(undisturbed, said.out(), "cut at " + cut.length);
            assertEquals(file("runs.csv"), file("again.csv"), "cut at " + cut.length);
            assertEquals(share > 0, said.complaints().contains(" of 48 runs are reused from"), said.err());
        }
        byte[] damaged = whole.clone();
        damaged[damaged.length / 2] ^= 1;
        Files.write(journal, damaged);
        assertTrue(sweep().err().contains("47 of 48 runs are reused from"));
    }

    @Test
    void doesNotReuseRunsOfAChangedScenario() throws IOException {
        sweep("--jobs", "2");
        assertTrue(sweep().err().contains("48 of 48 runs are reused from"));

        Files.writeString(directory.resolve("own.yaml"), SCENARIO.replace("5ms..20ms", "5ms..21ms"));
        assertFalse(sweep().err().contains("from before"));

        Files.writeString(directory.resolve("own.yaml"), SCENARIO.replace("seed: 9", "seed: 10"));
        assertTrue(sweep().err().contains("48 of 48 runs are reused from"));
        assertFalse(sweep("--until", "11s").err().contains("from before"));
        assertFalse(sweep("--set", "network.order=any").err().contains("from before"));
    }

    @Test
    void printsTheReplayCommandOfAFailedRun() {
        Shell.Said said = sweep("--json");

        assertEquals(ExitCode.FAILED, said.exitCode());
        JsonNode json = JSON.readTree(said.out());
        assertEquals(48, json.get("runs").asInt());
        assertEquals(
                48,
                json.get("passed").asInt()
                        + json.get("failed").asInt()
                        + json.get("vacuous").asInt());
        JsonNode failed = json.get("failures")
                .valueStream()
                .filter(run -> run.get("verdict").asString().equals("fail"))
                .findFirst()
                .orElseThrow();
        String replay = failed.get("replay").asString();
        assertTrue(replay.startsWith("dsim run own.yaml --seed "), replay);
        JsonNode again = JSON.readTree(
                shell.run((replay.substring(5) + " --json").split(" ")).out());
        assertEquals("fail", again.get("verdict").asString());
        assertTrue(said.out().contains(again.get("digest").asString()), replay);
    }

    @Test
    void runsEachPointLikeASingleRun() {
        JsonNode run = JSON.readTree(sweep("--json").out()).get("results").get(3 * 12 + 6);

        JsonNode single = JSON.readTree(shell.run(
                        "run",
                        "own.yaml",
                        "--seed",
                        "7",
                        "--set",
                        "network.loss=50%",
                        "--set",
                        "nodes.p.count=5",
                        "--json")
                .out());

        assertEquals("50%", run.get("network.loss").asString());
        assertEquals("5", run.get("nodes.p.count").asString());
        assertEquals(7, run.get("seed").asInt());
        assertEquals(single.get("digest"), run.get("digest"));
        assertEquals(
                single.get("metrics").get("messages.sent").asDouble(),
                run.get("metrics").get("messages.sent").asDouble());
    }

    @Test
    void usesTheSweepOfTheScenario() {
        JsonNode json = JSON.readTree(shell.run("sweep", "own.yaml", "--json").out());

        assertEquals("0%", json.get("points").get(0).get("network.loss").asString());
        assertEquals("50%", json.get("points").get(1).get("network.loss").asString());
        assertEquals("3..6", json.get("seeds").asString());
        assertEquals(8, json.get("runs").asInt());
        JsonNode shipped = JSON.readTree(shell.run("sweep", "ring-process-five-starts", "--set", "sweep=", "--json")
                .out());
        assertEquals(30, shipped.get("runs").asInt());
    }

    @Test
    void usesTheSameSeedsAtEachPoint() {
        JsonNode json = JSON.readTree(
                shell.run("sweep", "own.yaml", "--vary", "stop.max-events=10000,20000", "--seeds", "1..5", "--json")
                        .out());

        assertEquals(
                "{\"mean\":0,\"low\":null,\"high\":null}",
                json.get("differences").get(0).get("election.messages").toString());
    }

    @Test
    @Tag("proof")
    void stopsAPointAtTheTargetWidth() {
        String[] command = {
            "sweep",
            "own.yaml",
            "--vary",
            "network.loss=0%,30%",
            "--seeds",
            "1..80",
            "--until-width",
            "election.messages=10%",
            "--json",
            "--fresh",
            "--jobs"
        };
        String out = "";
        for (String jobs : List.of("1", "3", "8")) {
            List<String> args = new ArrayList<>(List.of(command));
            args.add(jobs);
            String now = shell.run(args.toArray(String[]::new)).out();
            assertEquals(out.isEmpty() ? now : out, now, jobs);
            out = now;
        }
        JsonNode points = JSON.readTree(out).get("points");
        assertEquals(80, points.get(0).get("runs").asInt(), "equal values give no interval");
        int runs = points.get(1).get("runs").asInt();
        assertTrue(runs > 10 && runs < 80, runs + " runs");
        JsonNode sent = points.get(1).get("election.messages");
        double half = (sent.get("high").asDouble() - sent.get("low").asDouble()) / 2;
        assertTrue(half <= 0.1 * sent.get("mean").asDouble(), sent.toString());
    }

    @Test
    void rejectsInvalidOptions() {
        assertRefused("'seed': --seeds", "--vary", "seed=1,2");
        assertRefused("--vary nodes.p.count: expected PATH=VALUE", "--vary", "nodes.p.count");
        assertRefused("--vary a=1,,2: missing value", "--vary", "a=1,,2");
        assertRefused("--vary a=1,1: 1 is a duplicate value", "--vary", "a=1,1");
        assertRefused("unknown field. Did you mean 'count'?", "--vary", "nodes.p.cuont=4,8");
        assertRefused("missing unit. Did you mean 30s?", "--vary", "stop.at=30");
        assertRefused("the range is reversed. Did you mean 1..9?", "--seeds", "9..1");
        assertRefused("--seeds x: ", "--seeds", "x");
        assertRefused(
                "unknown metric 'election.mesages'. Did you mean 'election.messages'?",
                "--until-width",
                "election.mesages=1");
        assertRefused(
                "--until-width needs at least 10 seeds, not 3", "--until-width", "messages.sent=1", "--seeds", "1..3");
        assertRefused("unknown option '--sedes'. Did you mean '--seeds'?", "--sedes", "1..3");
        assertRefused("is a directory: expected a file", "--csv", ".");
        assertRefused("expected a Spark master, such as spark://", "--on", "http://127.0.0.1:8080");
        assertRefused("expected a Spark master, such as spark://", "--on", "127.0.0.1:7077");
    }

    private void assertRefused(String part, String... more) {
        List<String> args = new ArrayList<>(List.of("sweep", "own.yaml"));
        args.addAll(List.of(more));

        Shell.Said said = shell.run(args.toArray(String[]::new));

        assertEquals(ExitCode.USAGE, said.exitCode(), said.err());
        assertTrue(said.complaints().contains(part.replace("'seed': ", "")), said.err());
        assertEquals("", said.out());
        assertFalse(Files.exists(directory.resolve("dsim-sweeps")));
    }

    @Test
    void printsTablesAsMarkdown() {
        String out = sweep("--md").out();

        assertTrue(
                out.startsWith(
                        "Means at each point:\n\n| network loss | number of nodes | runs | passed | failed | vacuous | election messages |\n"
                                + "| ---: | ---: | ---: | ---: | ---: | ---: | ---: |\n| 0% | 3 | 12 | 12 | 0 |"),
                out);
    }

    @Test
    void writesNumbersWithFullPrecision() throws IOException {
        JsonNode json = JSON.readTree(sweep("--csv", "runs.csv", "--json").out());

        List<String> lines = file("runs.csv").lines().toList();
        List<String> head = List.of(lines.get(0).split(",", -1));
        List<String> first = List.of(lines.get(1).split(",", -1));
        assertEquals(49, lines.size());
        assertEquals(List.of("network.loss", "nodes.p.count", "seed", "verdict"), head.subList(0, 4));
        assertEquals(List.of("0%", "3", "1", "pass"), first.subList(0, 4));
        String duration = first.get(head.indexOf("election.duration.mean [s]"));
        JsonNode metrics = json.get("results").get(0).get("metrics");
        assertEquals(metrics.get("election.duration.mean").asDouble(), Double.parseDouble(duration));
        assertEquals(head.size(), first.size());
    }

    @Test
    void keepsMeansNumericInJsonWhereSeedsAreTooFew() {
        JsonNode mean =
                JSON.readTree(shell.run("sweep", "own.yaml", "--json").out()).at("/points/0/election.messages");

        assertTrue(mean.get("mean").isNumber(), mean.toString());
        assertTrue(mean.get("low").isNull(), mean.toString());
    }

    @Test
    void namesThePointsOfItsAnswerInWords() {
        shell.run("sweep", "own.yaml", "--vary", "network.loss=0%", "--vary", "nodes.p.count=3,5", "--brief")
                .assertSays(0, "goes from 14 with network loss 0% and 3 nodes");
        assertFalse(sweep("--brief").out().contains("goes from"));
    }

    @Test
    void isHeadedByItsQuestionOnlyIfThatStillApplies() {
        assertTrue(shell.run("sweep", "own.yaml", "--brief").out().contains("Does it settle?"));
        assertFalse(sweep("--brief").out().contains("Does it settle?"));

        JsonNode json = JSON.readTree(sweep("--json").out());
        assertEquals("Does it settle?", json.get("question").asString());
    }
}
