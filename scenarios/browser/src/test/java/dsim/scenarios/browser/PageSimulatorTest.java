package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.algorithms.bully.Bully;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageSimulatorTest {

    private static final Pattern FAULT = Pattern.compile("(\\{at.*?})");

    private static final String SCENARIO = """
            stop: {at: 30s}
            nodes: {p: {run: bully, count: 3}}
            faults:
              - {at: 1s, crash: p3}
              - {at: 2s, restart: last-crashed}
              - {at: 3s, crash: p1}
              - {at: 4s, restart: p1}
            """;

    @BeforeAll
    static void addAlgorithm() {
        PageSimulator.add(new Bully());
    }

    @Test
    void anAddedCrashLeavesTheRestartToItsNodeAndCanBeTakenBack() {
        String added = faults(PageSimulator.edit("test", SCENARIO, SCENARIO, "faults+", "{at: 1.5s, crash: p2}"));
        String changed = SCENARIO.replaceFirst("(?s)faults:.*", "faults: [" + added.replace("} {", "}, {") + "]");

        assertEquals(
                "{at: 1s, crash: p3} {at: 2s, restart: p3} {at: 3s, crash: p1} {at: 4s, restart: p1} {at: 1.5s, crash: p2}",
                added);
        assertEquals(
                faults(SCENARIO.substring(SCENARIO.indexOf("faults:"))),
                faults(PageSimulator.edit("test", changed, SCENARIO, "faults-", "4")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"finally: leader-agreed", "eventually: leader-agreed, within: 1ms, after: crash"})
    void theCommandAfterAClickRepeatsTheRun(String check, @TempDir Path directory) throws IOException {
        String yaml = "{seed: 1, stop: {done-between: 30s..60s}, nodes: {p: {run: bully, count: 3}}, expect: [{" + check
                + "}]}";
        Files.writeString(directory.resolve("test.yaml"), yaml);
        String page = PageSimulator.run("test", yaml, "faults=[{at: 5s, crash: p3}]", "test.yaml");
        ProcessBuilder dsim = new ProcessBuilder((field("command", page) + " --json").split(" "));
        dsim.command().set(0, Path.of("target/dsim").toAbsolutePath().toString());

        byte[] output =
                dsim.directory(directory.toFile()).start().getInputStream().readAllBytes();

        String report = new String(output, StandardCharsets.UTF_8);
        assertEquals(field("digest", page), field("digest", report));
        assertEquals(field("outcome", page), field("verdict", report));
    }

    @ParameterizedTest
    @CsvSource({"29s, ''", "30s, 1min", "31s, 61s", "soon, ''"})
    void aFaultAtTheEndGetsTheUsualLengthOfTheRunAgain(String at, String end) {
        String edited = PageSimulator.edit("test", SCENARIO, SCENARIO, "faults+", "{at: " + at + ", crash: p2}");

        assertEquals(end, edited.contains("stop.at") ? field("stop.at", edited) : "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{storm: true}"})
    void aFaultAtTheEndKeepsTheRandomFaults(String chaos) {
        String yaml =
                "{stop: {at: 30s}, nodes: {p: {run: bully, count: 3}}, expect: [{finally: leader-agreed}], chaos: "
                        + chaos + "}";

        String edited = PageSimulator.edit("test", yaml, yaml, "faults+", "{at: 30s, crash: p2}");

        assertEquals("15s", field("chaos.to", edited));
        assertEquals(chaos.contains("storm"), field("faults", edited).contains("added: true"));
    }

    private static String field(String name, String json) {
        return Pattern.compile('"' + name + "\": ?\"(.*?)\"")
                .matcher(json)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String faults(String text) {
        return FAULT.matcher(text).results().map(each -> each.group(1)).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | {at: 3s, crash: p1} {at: 4s, restart: p1}",
                "1 | {at: 1s, crash: p3} {at: 3s, crash: p1} {at: 4s, restart: p1}",
                "2 | {at: 1s, crash: p3} {at: 2s, restart: last-crashed}",
            })
    void removesAFaultWithTheRestartsThatNeedIt(String fault, String left) {
        String edited = PageSimulator.edit("test", SCENARIO, SCENARIO, "faults-", fault);

        assertEquals(left, faults(edited));
    }
}
