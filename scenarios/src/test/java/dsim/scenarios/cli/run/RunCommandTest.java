package dsim.scenarios.cli.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunCommandTest {

    private static final String FAILS = """
        stop: {at: 3s}
        nodes: {p: {run: bully, count: 3}}
        expect: [{sometimes: two-leaders}]
        """;

    private static final String IS_VACUOUS = """
        stop: {at: 3s}
        nodes: {p: {run: bully, count: 3}}
        faults: [{at: 1s, for: 1ms, cut: {from: p1, to: p2}}]
        expect: [{always: lower-never-leads}]
        """;

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void setUp() throws IOException {
        shell = Shell.in(directory);
        Files.writeString(directory.resolve("fails.yaml"), FAILS);
        Files.writeString(directory.resolve("vacuous.yaml"), IS_VACUOUS);
    }

    @ParameterizedTest
    @CsvSource({"bully-leader-crash, 0", "fails.yaml, 1", "vacuous.yaml, 5", "no-such-thing, 2", "missing.yaml, 2"})
    void exitsWithTheCodeOfItsStatus(String scenario, int exitCode) {
        assertEquals(exitCode, shell.run("run", scenario).exitCode());
    }

    @Test
    void printsOneJsonObject() {
        Shell.Said said = shell.run("run", "bully-coordinator-collapses", "--json");

        assertEquals("", said.err());
        assertTrue(said.out().startsWith("{\n"), said.out());
        assertTrue(said.out().endsWith("\n}\n"), said.out());
        assertEquals(ExitCode.OK, said.exitCode());
    }

    @ParameterizedTest
    @CsvSource({"--narrate, ''", "--log, columns", "--log, json"})
    void rejectsOtherOutputBesideJson(String option, String value) {
        String[] args = Stream.of("run", "bully-leader-crash", "--json", option, value)
                .filter(arg -> !arg.isEmpty())
                .toArray(String[]::new);

        Shell.Said said = shell.run(args);

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals("", said.out());
        assertFalse(Files.exists(directory.resolve("dsim-runs")));
    }

    /** The record's folder has a space in it, and the printed command still works. */
    @Test
    void printsAFailureAndItsReplayCommand() {
        Shell.Said said = shell.run("run", "fails.yaml", "--seed", "5", "--out", "my runs");

        assertTrue(
                said.out().contains("  FAILED  sometimes two-leaders  never true: p3 (3) leads alone\n"), said.out());
        assertTrue(said.out().endsWith("""
              FAIL      1 of 1 check failed
              next      dsim replay 'my runs'
            """), said.out());
        assertEquals(ExitCode.OK, shell.run("replay", "my runs").exitCode());
    }

    @Test
    void showsOverriddenValuesBelowTheQuestion() {
        String[] command = {"run", "bully-leader-crash", "--set", "network.loss=30%", "--out", "here"};

        String text = shell.with("DSIM_SEED", "4").run(command).out();
        String json = shell.run("run", "bully-leader-crash", "--set", "network.loss=30%", "--seed", "4", "--json")
                .out();

        assertTrue(text.contains("""

            Overrides
              network.loss      30%
              seed (DSIM_SEED)  4

            Checks\
            """), text);
        assertTrue(json.contains("""
              "overrides": {
                "network.loss": "30%",
                "seed": "4"
              },
            """), json);
    }

    /** The deadline passes between two events; the crash is what changed last, not the event after the deadline. */
    @Test
    void reportsAViolatedConditionWithItsTimeAndCause() throws IOException {
        Files.writeString(directory.resolve("late.yaml"), """
            stop: {at: 9s}
            nodes: {p: {run: bully, count: 3, params: {initial-leader: highest}}}
            faults: [{at: 2s, crash: p3}]
            expect: [{eventually: leader-agreed, within: 10ms, after: crash}]
            """);

        String out = shell.run("run", "late.yaml").out().replaceAll("\\s+", " ");

        assertTrue(
                out.contains(
                        " FAILED eventually leader-agreed within 0.01s after crash p1 (1) follows p3, which does not lead. The time allowed began at 2.000 s"),
                out);
    }

    @Test
    void reportsAFaultWithoutEffect() {
        Shell.Said said = shell.run("run", "vacuous.yaml");

        assertTrue(
                said.out().contains("planned, but without effect: the network is cut from p1 to p2 for 1 ms"),
                said.out());
        assertTrue(said.out().contains("VACUOUS   "), said.out());
    }

    @Test
    void printsTheReplayCommandLast() {
        Shell.Said said = shell.run("run", "bully-leader-crash", "--seed", "18446744073709551615");

        List<String> lines = said.out().lines().toList();
        assertEquals(
                "  next      dsim replay dsim-runs/bully-leader-crash-seed18446744073709551615",
                lines.get(lines.size() - 1));
    }

    @Test
    void prefersTheSeedOfTheCommandLine() {
        Shell withVariable = shell.with("DSIM_SEED", "7");

        assertTrue(withVariable.run("run", "fails.yaml", "--json").out().contains("\"seed\": 7,"));
        assertTrue(withVariable
                .run("run", "fails.yaml", "--json", "--seed", "0x2a")
                .out()
                .contains("\"seed\": 42,"));
    }

    @Test
    void overridesValuesAndTheDuration() {
        Shell.Said said = shell.run(
                "run", "bully-leader-crash", "--set", "nodes.p.count=3", "--set", "network.loss=0%", "--until", "6s");

        assertTrue(said.out().startsWith("bully-leader-crash, seed 42: 3 nodes, 6.000 s"), said.out());
        assertTrue(said.out().contains("p3 crashes"), said.out());
        assertFalse(said.out().contains("p3 restarts"), said.out());
    }

    @Test
    void rejectsATimeWithoutAUnit() {
        Shell.Said said = shell.run("run", "bully-leader-crash", "--until", "6");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.err().startsWith("dsim: --until 6: missing unit. Did you mean 6s?"), said.err());
    }

    @Test
    void printsTheLogInColumns() {
        Shell.Said said = shell.run("run", "ring-process-five-starts", "--log", "columns");

        assertTrue(
                said.out()
                        .contains("      1.010000  p6     deliver      p5->p6 Election#1"
                                + " lap=Lap[starter=5, number=1], up=[5]\n"),
                said.out());
        assertTrue(said.out().contains("\nring-process-five-starts, seed 42: 8 nodes"), said.out());
    }

    @Test
    void printsTheLogAsJson() {
        Shell.Said said = shell.run("run", "bully-coordinator-collapses", "--log", "json");

        List<String> lines = said.out().lines().toList();
        assertEquals("{\"event\": 1,\"at\": 0,\"kind\": \"start\",\"node\": \"p1\",\"subject\": \"1\"}", lines.get(0));
        assertTrue(lines.stream().allMatch(line -> line.startsWith("{\"event\": ") && line.endsWith("}")), said.out());
        assertTrue(said.err().startsWith("bully-coordinator-collapses, seed 42: 10 nodes"), said.err());
    }

    @Test
    void writesTheLogToTheGivenDirectory() throws IOException {
        Shell.Said said = shell.run("run", "bully-coordinator-collapses", "--log", "json", "--out", "here", "--json");

        long lines = Files.readAllLines(directory.resolve("here/events.jsonl")).size();
        assertTrue(said.out().contains("\"events\": " + lines + ","), said.out());
        assertEquals(ImmutableList.of("events.jsonl", "run.json"), files("here"));
    }

    @Test
    void replacesTheRecordOfTheSameRun() throws IOException {
        shell.run("run", "fails.yaml", "--out", "here");

        Shell.Said said = shell.run("run", "fails.yaml", "--out", "here");

        assertEquals(ExitCode.FAILED, said.exitCode());
        assertTrue(said.out().contains("  record    here/run.json (unchanged)\n"), said.out());
        assertEquals(ImmutableList.of("run.json"), files("here"));
    }

    @Test
    void rejectsADirectoryWithAnotherRun() throws IOException {
        shell.run("run", "fails.yaml", "--out", "here");
        String before = Files.readString(directory.resolve("here/run.json"));

        Shell.Said said = shell.run("run", "fails.yaml", "--out", "here", "--seed", "2");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals("", said.out());
        assertTrue(said.err().contains("'here' already contains other files"), said.err());
        assertEquals(before, Files.readString(directory.resolve("here/run.json")));
    }

    @Test
    void rejectsADirectoryWithOtherFiles() throws IOException {
        Files.createDirectories(directory.resolve("here"));
        Files.writeString(directory.resolve("here/diary.txt"), "dear diary");

        assertEquals(
                ExitCode.USAGE, shell.run("run", "fails.yaml", "--out", "here").exitCode());
        assertEquals(
                ExitCode.USAGE,
                shell.run("run", "fails.yaml", "--out", "here/diary.txt").exitCode());
        assertEquals(ImmutableList.of("diary.txt"), files("here"));
    }

    @Test
    void keepsARecordWithAnotherDigest() throws IOException {
        shell.run("run", "fails.yaml", "--out", "here");
        Path record = directory.resolve("here/run.json");
        String tampered = Files.readString(record).replaceFirst("\"digest\": \"....", "\"digest\": \"0000");
        Files.writeString(record, tampered);

        Shell.Said said = shell.run("run", "fails.yaml", "--out", "here");

        assertEquals(ExitCode.DIVERGED, said.exitCode());
        assertTrue(said.out().contains("not saved: here has a record of this run with another digest"), said.out());
        assertEquals(tampered, Files.readString(record));
    }

    @Test
    void createsADirectoryForEachRun() throws IOException {
        shell.run("run", "fails.yaml");
        shell.run("run", "fails.yaml");
        shell.run("run", "fails.yaml", "--set", "nodes.p.count=4");
        shell.run("run", "fails.yaml", "--set", "nodes.p.count=4");
        shell.run("run", "fails.yaml", "--seed", "2");

        assertEquals(ImmutableList.of("fails-seed1", "fails-seed1-2", "fails-seed2"), files("dsim-runs"));
    }

    @Test
    void runsWithoutAWritableDirectory() throws IOException {
        Files.writeString(directory.resolve("dsim-runs"), "a file is in the way");

        Shell.Said said = shell.run("run", "bully-leader-crash", "--seed", "42");

        assertEquals(ExitCode.OK, said.exitCode());
        assertTrue(said.out().replaceAll("\\s+", " ").contains(" record not saved: '"), said.out());
        assertFalse(said.out().contains("Exception"), said.out());
        assertTrue(said.out().endsWith("  next      dsim run bully-leader-crash --seed 42\n"), said.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"in-the-way", "in-the-way/below", "in-the-way/far/below"})
    void rejectsAGivenDirectoryThatCannotBeCreated(String out) throws IOException {
        Files.writeString(directory.resolve("in-the-way"), "a file");

        Shell.Said said = shell.run("run", "fails.yaml", "--out", out);

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals("", said.out());
        assertTrue(said.complaints().startsWith("dsim: '" + out + "' cannot be used: '"), said.err());
        assertTrue(said.complaints().endsWith("in-the-way' is not a directory\n"), said.err());
    }

    @Test
    void reportsACrashInOneSentence() {
        Ticker broken = new Ticker() {
            @Override
            public long read() {
                throw new IllegalStateException("no time");
            }
        };

        Shell.Said said = shell.with(broken).run("run", "bully-leader-crash");

        assertEquals(ExitCode.INTERNAL, said.exitCode());
        assertEquals(
                "dsim: internal error: java.lang.IllegalStateException: no time. Please report it with the command"
                        + " line and the scenario; DSIM_DEBUG=1 shows the stack trace.\n",
                said.complaints());
    }

    static Stream<String> scenarios() {
        return AlgorithmRegistry.ofClassPath().scenarios().names().stream();
    }

    /** The first 10 s: some logs have a million lines. */
    @ParameterizedTest
    @SampleOf(method = @MethodSource("scenarios"))
    @Tag("proof")
    void limitsLinesTo100Columns(String scenario) {
        Shell.Said said =
                shell.runOnTerminal("run", scenario, "--narrate", "--log", "columns", "--until", "10s", "--details");

        Optional<String> wide = said.out()
                .lines()
                .filter(line -> line.codePointCount(0, line.length()) > PlainText.WIDTH)
                .findFirst();
        assertEquals(Optional.empty(), wide);
    }

    private ImmutableList<String> files(String of) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(of))) {
            return files.map(file -> file.getFileName().toString()).sorted().collect(ImmutableList.toImmutableList());
        }
    }

    @Test
    void separatesSectionsWithOneEmptyLine() throws IOException {
        Files.writeString(directory.resolve("terse.yaml"), "stop: {at: 2s}\nnodes: {p: {run: bully, count: 3}}\n");

        String page = shell.run("run", "terse.yaml").out();

        assertFalse(page.contains("\n\n\n"), page);
        assertTrue(page.startsWith("terse, seed 1: 3 nodes"), page);
        assertTrue(page.contains("\n\nTimeline\n"), page);
    }

    @Test
    void writesAReportAndItsData() throws IOException {
        String[] command = {"run", "bully-storm-then-calm", "--html", "storm.html"};
        String err = shell.run(command).err();
        String page = Files.readString(directory.resolve("storm.html"));
        String json = Files.readString(directory.resolve("storm.json"));
        shell.run(command);

        assertEquals("dsim: storm.html written\ndsim: storm.json written\ndsim: storm.csv written\n", err);
        assertEquals(page, Files.readString(directory.resolve("storm.html")));
        assertFalse(page.contains("http:") && !page.contains("http://www.w3.org/2000/svg"), page);
        for (String part : List.of(
                "all checks passed (",
                "restart without saved state",
                "leader-agreed",
                "Roles and faults",
                "Messages over time",
                "dsim run bully-storm-then-calm")) {
            assertTrue(page.contains(part), part);
        }
        assertTrue(json.contains("  \"scenario\": \"bully-storm-then-calm\","), json);
        assertFalse(json.contains("wallMillis"), json);
        assertTrue(Files.readString(directory.resolve("storm.csv")).startsWith("name,part,value,unit\r\n"));
    }
}
