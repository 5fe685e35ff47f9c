package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.lab.Lab;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandsTest {

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void setUp() {
        shell = Shell.in(directory);
    }

    @Test
    void printTheHelpWithoutArguments() {
        Shell.Said said = shell.run();

        assertTrue(said.out().startsWith("Usage: dsim [-hV] [--algorithms=JAR] [COMMAND]\n"), said.out());
        assertEquals(ExitCode.OK, said.exitCode());
    }

    @Test
    void printTheVersionOfTheBuild() {
        Shell.Said said = shell.run("--version");

        assertTrue(said.out().matches("dsim [0-9]+\\.[0-9]+\\.[0-9]+(-SNAPSHOT)?\n"), said.out());
    }

    @Test
    void generateACompletionScript() {
        Shell.Said said = shell.run("completion");

        assertTrue(said.out().contains("complete -F _complete_dsim"), said.out());
        assertTrue(said.out().contains("--narrate"), said.out());
        assertEquals(ExitCode.OK, said.exitCode());
    }

    @Test
    void listAllShippedScenarios() {
        Shell.Said said = shell.run("list");

        List<String> names = said.out()
                .lines()
                .filter(line -> !line.startsWith(" "))
                .map(line -> line.replaceFirst(" .*", ""))
                .toList();
        assertTrue(names.contains("bully-leader-crash"), said.out());
        assertEquals(
                Stream.concat(
                                Labs.ALL.stream().map(Lab::scenario),
                                AlgorithmRegistry.ofClassPath().scenarios().names().stream())
                        .distinct()
                        .toList(),
                names);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "list scenarios",
                "list algorithms",
                "list faults",
                "list checks",
                "list metrics",
                "list parameters ring",
                "explain bully",
                "explain election.messages",
                "explain partition",
                "explain leader",
                "explain elect",
                "explain probe-every",
                "check bully-leader-crash bully-storm-then-calm",
                "help",
                "help run",
                "bench --help",
                "replay --help"
            })
    void limitTheWidthOfTheHelp(String line) {
        Shell.Said said = shell.run(line.split(" "));

        Optional<String> wide = said.out()
                .lines()
                .filter(text -> !text.startsWith("    dsim run ")) // a command stays whole, for pasting
                .filter(text -> text.codePointCount(0, text.length()) > PlainText.WIDTH)
                .findFirst();
        assertEquals(Optional.empty(), wide);
        assertEquals("", said.err());
        assertEquals(ExitCode.OK, said.exitCode());
    }

    @Test
    void explainTermsWithAnExample() {
        String example = "expect: [{finally: leader-agreed}]";

        shell.run("explain", "leader-agreed").assertSays(ExitCode.OK, "bully, ring, chang-roberts, gcd-bully", example);
        shell.run("run", "bully-leader-crash", "--set", example.replaceFirst(": ", "="))
                .assertSays(ExitCode.OK);
        shell.run("explain", "at-most-one-leader").assertSays(ExitCode.OK, "expect: [{always: at-most-one-leader}]");
    }

    @Test
    void explainAScenarioByItsUnchangedText() throws IOException {
        String explained = shell.run("explain", "gossip-ten-thousand").out();

        String text = new String(
                AlgorithmRegistry.ofClassPath().scenarios().read("gossip-ten-thousand.yaml"), StandardCharsets.UTF_8);
        assertTrue(explained.replaceAll("(?m)^    ", "").contains(text), explained);
    }

    @Test
    void reportAllErrorsOfAFile() throws IOException {
        Files.writeString(directory.resolve("good.yaml"), "stop: {at: 1s}\nnodes: {p: {run: bully}}\n");
        Files.writeString(directory.resolve("bad.yaml"), "stop: {at: 30}\nnodes: {p: {run: buly, cuont: 3}}\n");

        Shell.Said said = shell.run("check", "good.yaml", "bad.yaml");

        assertTrue(said.out().startsWith("good.yaml: valid\nbad.yaml: 3 problems\n"), said.out());
        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals("", said.err());
    }

    @Test
    void validateTheOtherFilesIfOneIsMissing() throws IOException {
        Files.writeString(directory.resolve("bad.yaml"), "stop: {at: 30}\nnodes: {p: {run: bully}}\n");
        Files.writeString(directory.resolve("good.yaml"), "stop: {at: 1s}\nnodes: {p: {run: bully}}\n");

        Shell.Said said = shell.run("check", "no/such.yaml", "bad.yaml", "good.yaml");

        assertEquals("dsim: no such file: 'no/such.yaml'\n", said.err());
        assertTrue(said.out().startsWith("bad.yaml: 1 problem\n"), said.out());
        assertTrue(said.out().endsWith("good.yaml: valid\n"), said.out());
        assertEquals(ExitCode.USAGE, said.exitCode());
    }

    @Test
    void runNoInvalidScenario() throws IOException {
        Files.writeString(directory.resolve("bad.yaml"), "stop: {at: 30}\nnodes: {p: {run: bully}}\n");

        Shell.Said said = shell.run("run", "bad.yaml");

        assertTrue(said.err().startsWith("bad.yaml: 1 problem\n"), said.err());
        assertEquals("", said.out());
        assertEquals(ExitCode.USAGE, said.exitCode());
    }

    @Test
    void printAResolvedScenarioThatIsValid() throws IOException {
        Shell.Said said = shell.run("check", "bully-leader-crash", "--resolved");
        Files.writeString(directory.resolve("bully-leader-crash.yaml"), said.out());

        String again = shell.run("run", "bully-leader-crash.yaml", "--json").out();

        String shipped = shell.run("run", "bully-leader-crash", "--json").out();
        assertEquals(
                shipped.substring(0, shipped.indexOf("\"record\"")), again.substring(0, again.indexOf("\"record\"")));
    }

    @Test
    void printTheSchema() {
        Shell.Said said = shell.run("check", "--schema");

        assertTrue(said.out().contains("https://json-schema.org/draft/2020-12/schema"), said.out());
        assertEquals(ExitCode.OK, said.exitCode());
    }
}
