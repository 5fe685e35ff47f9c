package dsim.scenarios.cli.help;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import dsim.algorithm.CheckDefinition;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `explain` knows every key of the JSON Schema, and every entry of the manual's glossary.
class ExplainTest {

    @TempDir
    private Path directory;

    @Tag("proof")
    @Test
    void knowsEveryKeyOfAScenario() {
        Shell shell = Shell.in(directory);
        Set<String> keys =
                JsonMapper.shared().readTree(shell.run("check", "--schema").out()).findValues("properties").stream()
                        .flatMap(ExplainTest::keysIn)
                        .collect(toCollection(TreeSet::new));

        assertTrue(keys.containsAll(List.of("chaos", "nodes", "eventually", "drift", "share")));
        assertEquals(
                List.of(),
                keys.stream()
                        .filter(key -> shell.run("explain", key).exitCode() != 0)
                        .toList());
    }

    @Test
    void givesBothMeaningsOfACheckButItsExampleAndAdviceOnce() {
        String page = Shell.in(directory).run("explain", "leader-agreed").out();

        assertEquals(
                List.of("meaning", "example", "when", "meaning"),
                page.lines()
                        .filter(line -> line.matches("  \\w.*"))
                        .map(line -> line.strip().replaceAll(" .*", ""))
                        .toList());
        assertTrue(page.contains("'within:"), page);
    }

    private static Stream<String> keysIn(JsonNode properties) {
        return Stream.concat(
                properties.propertyNames().stream(),
                properties.findValues("properties").stream().flatMap(ExplainTest::keysIn));
    }

    @Test
    void readsEveryParagraphOfTheGlossary() throws IOException {
        long paragraphs = Files.readString(Path.of("docs/glossary.md"))
                .lines()
                .filter(line -> line.startsWith("**"))
                .count();

        assertEquals(paragraphs, ImmutableSet.copyOf(Glossary.terms().values()).size());
    }

    @ParameterizedTest
    @CsvSource({"duty,duty", "Duties,duty", "VACUOUS,vacuous", "virtual time,virtual-time", "variations,variation"})
    void knowsATermAsReportsWriteIt(String word, String term) throws IOException {
        Shell.in(directory).run("explain", word).assertSays(0, Glossary.terms().get(term));
    }

    @ParameterizedTest
    @CsvSource({
        "RTT, request",
        "merkle root, transactions",
        "target, hash",
        "negative cycle, weights",
        "bully, ELECTION",
        "leader agreed, check"
    })
    void beginsWithTheMeaningInALabAndNeedsNoQuotes(String term, String partOfMeaning) {
        Shell.Said said = Shell.in(directory).run(("explain " + term).split(" ", -1));

        said.assertSays(0);
        assertTrue(said.out().lines().findFirst().orElseThrow().contains(partOfMeaning), said.out());
    }

    /// A lab may have a check of the same name, with other rules.
    @Test
    void explainsEachCheckOfProgramsOnce() {
        HelpIndex index = new HelpIndex(AlgorithmRegistry.ofClassPath()).withPrograms();

        for (CheckDefinition<?> check : ProgramAlgorithm.ALGORITHM.checks()) {
            assertEquals(
                    List.of(check.doc()),
                    index.words(HelpIndex.Sort.CHECK, "python").stream()
                            .filter(word -> word.name().equals(check.name()))
                            .map(HelpIndex.Word::doc)
                            .toList(),
                    check.name());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"times", "each", "cells"})
    void namesEveryPlaceOfAKey(String key) {
        Shell.in(directory).run("explain", key).assertSays(0, "faults.when", "expect.finally", "expect.eventually");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {ScenarioRun.NO_ACTOR_THROWS, ScenarioRun.WITHIN_LIMITS, ScenarioRun.NOT_STOPPED, "alphaShown"})
    void knowsTheNamesThatOnlyReportsUse(String name) {
        Shell.in(directory).run("explain", name).assertSays(0, name);
    }

    @Test
    void knowsAKeyByItsPath() {
        Shell shell = Shell.in(directory);

        assertEquals(
                shell.run("explain", "year").out(),
                shell.run("explain", "nodes.p.clock.year").out());
        shell.run("explain", "faults[0].for").assertSays(0);
    }
}
