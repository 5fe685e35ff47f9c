package dsim.scenarios.cli.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HuntCommandTest {

    private static final String BUGGY = "bully-bug-old-leader";
    private static final String FOUND = "hunt-bully-bug-old-leader-18";

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void open() {
        shell = Shell.in(directory);
    }

    private Shell.Said hunt(String... more) {
        return shell.run(ImmutableList.<String>builder()
                .add("hunt", BUGGY)
                .add(more)
                .build()
                .toArray(String[]::new));
    }

    @Test
    void statesAFailureRateOnlyIfTheScenarioHasACheck() throws IOException {
        String unchecked = "nodes: {p: {run: bully, count: 3}}\nstop: {at: 20s}\nfaults: [{at: 8s, crash: leader}]\n";
        Files.writeString(directory.resolve("no.yaml"), unchecked);
        Files.writeString(directory.resolve("yes.yaml"), unchecked + "expect: [{finally: leader-agreed}]");

        Shell.Said said = shell.run("hunt", "no.yaml", "--seeds", "1..10");

        said.assertSays(ExitCode.OK, "no check under 'expect'");
        assertFalse(said.out().contains("failure rate"), said.out());
        shell.run("hunt", "yes.yaml", "--seeds", "1..10").assertSays(ExitCode.OK, "failure rate below");
    }

    @ParameterizedTest
    @CsvSource({"--brief, true", "--no-shrink, false"})
    void saysThatItsStoryLacksAPlannedFault(String option, boolean isRemoved) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
                nodes: {p: {run: bully, count: 3}}
                stop: {at: 30s}
                faults: [{at: 5s, for: 1s, pause: p1}, {at: 10s, partition: [[p1], [p2, p3]]}]
                expect: [{always: at-most-one-leader}]
                """);

        Shell.Said said = shell.run("hunt", "s.yaml", "--seeds", "1..1", option);

        assertEquals(ExitCode.FAILED, said.exitCode(), said.err());
        assertEquals(
                !isRemoved, Files.readString(directory.resolve("hunt-s-1.yaml")).contains("pause"));
        assertEquals(
                isRemoved, said.out().replaceAll("\\s+", " ").contains("lacks the planned pause at 5 s."), said.out());
    }

    @Test
    void writesAMinimalFailingScenarioAndAPassingVariant() throws IOException {
        Shell.Said said = hunt("--seeds", "16..20");

        assertEquals(ExitCode.FAILED, said.exitCode(), said.err());
        assertTrue(said.out().contains("FAIL      5 seeds (16..20): 4 passed, 1 failed (20.00 %"), said.out());
        assertTrue(said.out().contains("@SimTest(scenario = \"" + FOUND + ".yaml\", pinned = {18})"), said.out());
        assertTrue(said.out().lines().allMatch(line -> line.length() <= 100), said.out());
        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(
                    ImmutableSet.of(FOUND + ".yaml", FOUND + "-passes.yaml", FOUND + ".html"),
                    files.map(file -> file.getFileName().toString()).collect(ImmutableSet.toImmutableSet()));
        }
        assertEquals(ExitCode.FAILED, shell.run("run", FOUND + ".yaml").exitCode());
        assertEquals(ExitCode.OK, shell.run("run", FOUND + "-passes.yaml").exitCode());
    }

    @Test
    void stopsAtTheFirstFailureUnlessSeedsAreGiven() {
        String found = hunt("--jobs", "1").out();

        assertTrue(found.contains("18 seeds (1..18): 17 passed, 1 failed, first: seed 18"), found);
        assertEquals(found, hunt("--jobs", "3").out());
    }

    @Test
    void boundsTheFailureRateIfAllSeedsPass() {
        Shell.Said said = hunt("--seeds", "1..100", "--set", "nodes.p.params.bug=none");

        assertEquals(ExitCode.OK, said.exitCode());
        assertTrue(said.out().contains("100 seeds (1..100): all passed, failure rate below 2.95 % (95 %)"), said.out());
    }

    @Test
    void listsTheFaultsWithoutShrinking() throws IOException {
        hunt("--seeds", "18..18", "--no-shrink");

        String text = Files.readString(directory.resolve(FOUND + ".yaml"));
        assertTrue(text.contains("crash:") && text.contains("count: 5") && !text.contains("chaos:"), text);
        assertEquals(ExitCode.FAILED, shell.run("run", FOUND + ".yaml").exitCode());
    }

    @Test
    void keepsTheFilesOfAnEarlierHunt() throws IOException {
        hunt("--seeds", "18..18", "--no-shrink");
        String page = Files.readString(directory.resolve(FOUND + ".html"));

        String shrunk = hunt("--seeds", "18..18").out();

        assertTrue(shrunk.contains("run " + FOUND + "-2.yaml"), shrunk);
        assertTrue(Files.exists(directory.resolve(FOUND + "-2-passes.yaml")));
        assertTrue(Files.exists(directory.resolve(FOUND + "-2.html")));
        assertEquals(page, Files.readString(directory.resolve(FOUND + ".html")));
    }

    @Test
    void namesTheMissingSectionsOnlyIfAHuntHasNoFaults() throws IOException {
        Files.writeString(directory.resolve("calm.yaml"), "{stop: {at: 20s}, nodes: {n: {run: berkeley, count: 3}}}");

        String calm =
                shell.run("hunt", "calm.yaml", "--seeds", "1..3", "--brief").out();
        String storm = shell.run("hunt", "calm.yaml", "--seeds", "1..3", "--brief", "--storm")
                .out();

        assertTrue(calm.contains("'chaos'") && !calm.contains("medians"), calm);
        assertTrue(!storm.contains("'chaos'") && storm.contains("medians"), storm);
    }

    /** Both elections of term 4, the crash between them, and the second vote of n1. */
    @Test
    @Tag("proof")
    void showsTheCausesOfTheFailure() {
        String found =
                shell.run("hunt", "raft-bug-lost-vote", "--seeds", "689..689").out();

        assertTrue(
                Pattern.compile(
                                "n1 leads term 4.*n1 crashes.*n1 -> n2: Vote term=4 isGranted=true.*n2 leads term 4",
                                Pattern.DOTALL)
                        .matcher(found)
                        .find(),
                found);
    }

    @Test
    void acceptsFaultsFromTheCommandLine() {
        assertEquals(ExitCode.OK, hunt("--seeds", "18..18", "--faults", "pause").exitCode());
        assertEquals(
                ExitCode.OK,
                hunt("--seeds", "18..18", "--faults", "{kinds: [crash], to: 1s}")
                        .exitCode());
        assertEquals(ExitCode.USAGE, hunt("--faults", "crush").exitCode());
    }

    /** The leader changes only after a long pause of p3. */
    @ParameterizedTest
    @CsvSource({
        "p3, --storm, false",
        "p1, --storm, true",
        "p3, --storm --set chaos.nodes=p1, true",
        "p1, --set chaos.for=9s --set chaos.nodes=p3, false",
        "p3, --set chaos.for=1ms, true"
    })
    void keepsTheOtherLimitsBesideKindsOfFaults(String node, String options, boolean leaderStays) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 100s}, nodes: {p: {run: bully, count: 3}}, expect: [{always: at-most-one-leader}],"
                        + " chaos: {kinds: [duplicate], from: 5s, nodes: " + node + "}}");

        Shell.Said said = shell.run(("hunt s.yaml --seeds 1..5 --json --faults pause " + options).split(" "));

        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        assertEquals(leaderStays, said.out().replace(" ", "").contains("\"leaderChanges\":0"), said.out());
    }
}
